package dev.keelson.orchestrator.server;

import dev.keelson.base.Uuids;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.authn.Authentication;
import dev.keelson.orchestrator.authn.BootstrapTokens;
import dev.keelson.orchestrator.authn.FrontProxyUsers;
import dev.keelson.orchestrator.authn.LegacyTokens;
import dev.keelson.orchestrator.authn.LockOuts;
import dev.keelson.orchestrator.authn.ObjectLookup;
import dev.keelson.orchestrator.authn.ProxyHeaders;
import dev.keelson.orchestrator.authn.ServiceAccountTokens;
import dev.keelson.orchestrator.authn.StaticTokens;
import dev.keelson.orchestrator.authn.TokenAuthenticator;
import dev.keelson.orchestrator.authn.TokenChain;
import dev.keelson.orchestrator.authn.TokenIssuer;
import dev.keelson.orchestrator.authz.AbacAuthorizer;
import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.authz.FixedAuthorizer;
import dev.keelson.orchestrator.authz.RbacAuthorizer;
import dev.keelson.orchestrator.authz.RbacIndex;
import dev.keelson.orchestrator.authz.RbacKind;
import dev.keelson.orchestrator.authz.node.NodeAuthorizer;
import dev.keelson.orchestrator.authz.node.NodeIndex;
import dev.keelson.orchestrator.authz.webhook.AuthorizerEntry;
import dev.keelson.orchestrator.endpoint.ResourceCatalog;
import dev.keelson.orchestrator.pki.LiveKeys;
import dev.keelson.orchestrator.review.Reviews;
import dev.keelson.orchestrator.server.background.Follower;
import dev.keelson.orchestrator.server.background.Follower.Observer;
import dev.keelson.orchestrator.server.page.ProgramRoutes;
import dev.keelson.orchestrator.session.ConsoleLogin;
import dev.keelson.orchestrator.session.ConsoleSettings;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.resource.v1.ResourceSlice;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import dev.keelson.orchestrator.user.ClientCertificates;
import dev.keelson.orchestrator.user.Subject;
import dev.keelson.serving.metrics.Family;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Assembles authentication and authorization, on the thread that starts the server. */
final class AccessWiring implements AutoCloseable {
  private final AccessSettings settings;
  private final LockOuts lockOuts;
  private final LiveKeys keys;
  private final ResourceCatalog catalog;
  private final InstantSource clock;
  private final List<Follower> followers = new ArrayList<>();
  private final List<Follower> roleFollowers = new ArrayList<>();
  private final RbacIndex roles = new RbacIndex();
  private final SingleSignOnWiring singleSignOn;
  private final TokenChain tokens;
  private final Authorizer authorizer;
  private volatile Consumer<Secret> secretUsed = _ -> {};

  AccessWiring(
      AccessSettings settings, LockOuts lockOuts, LiveKeys keys, ResourceCatalog catalog, Lookup lookup,
      InstantSource clock) throws IOException {
    this.lockOuts = lockOuts;
    this.settings = settings;
    this.keys = keys;
    this.catalog = catalog;
    this.clock = clock;
    this.singleSignOn = new SingleSignOnWiring(settings, clock);
    try {
      this.tokens = new TokenChain(tokens(lookup));
      this.authorizer = singleSignOn.authorizer(this::builtIn);
    } catch (IOException invalid) {
      singleSignOn.close();
      throw invalid;
    }
  }

  private List<String> audiences() {
    return List.of(settings.issuer());
  }

  private List<TokenAuthenticator> tokens(Lookup lookup) throws IOException {
    // A token that we have signed may be used before the cache contains its account. Other tokens do not cause requests
    // to the store.
    ObjectLookup signed = (plural, namespace, name) -> AccessGate.UNCACHED.isBound()
        ? lookup.read("", plural, namespace, name) : lookup.viewOrRead("", plural, namespace, name);
    ObjectLookup cached = (plural, namespace, name) -> AccessGate.UNCACHED.isBound()
        ? lookup.read("", plural, namespace, name) : lookup.view("", plural, namespace, name);
    var authenticators = new ArrayList<TokenAuthenticator>();
    if (settings.tokenFile().isPresent()) {
      authenticators.add(StaticTokens.read(settings.tokenFile().get(), audiences()));
    }
    var requested =
        keys.derive(now -> new ServiceAccountTokens(now.tokens().verifying(), audiences(), signed, lockOuts, clock));
    var stored = keys.derive(now ->
        new LegacyTokens(now.tokens().verifying(), audiences(), signed, clock, secret -> secretUsed.accept(secret)));
    authenticators.add((token, wanted) -> requested.get().authenticate(token, wanted));
    authenticators.add((token, wanted) -> stored.get().authenticate(token, wanted));
    if (settings.bootstrapTokens()) {
      authenticators.add(new BootstrapTokens(cached, audiences(), clock));
    }
    authenticators.addAll(singleSignOn.tokens(audiences()));
    return authenticators;
  }

  /** Sets the listener after construction, because it writes objects, which needs the authorizer. */
  void onSecretUsed(Consumer<Secret> listener) {
    secretUsed = listener;
  }

  private Authorizer builtIn(String mode) throws IOException {
    AuthorizerEntry.check(mode, settings.policyFile().isPresent());
    return switch (mode) {
      case "RBAC" -> rbac();
      case "Node" -> nodes();
      case "ABAC" -> AbacAuthorizer.read(settings.policyFile().orElseThrow());
      case "AlwaysAllow" -> FixedAuthorizer.ALWAYS_ALLOW;
      case "AlwaysDeny" -> FixedAuthorizer.ALWAYS_DENY;
      default -> throw new IllegalArgumentException(mode + " is not built in");
    };
  }

  private Authorizer rbac() {
    for (var kind : RbacKind.values()) {
      follow(RbacKind.GROUP, kind.plural(),
          Observer.of(ApiObject::of, object -> roles.put(kind, object), object -> roles.remove(kind, object)));
      roleFollowers.add(followers.getLast());
    }
    return new RbacAuthorizer(roles);
  }

  private Authorizer nodes() {
    var index = new NodeIndex();
    follow("", "pods", Observer.ofShared(Pod::of, index::putPod, index::removePod));
    follow("", "persistentvolumes", Observer.ofShared(PersistentVolume::of, index::putVolume, index::removeVolume));
    follow("storage.k8s.io", "volumeattachments",
        Observer.ofShared(VolumeAttachment::of, index::putAttachment, index::removeAttachment));
    follow("resource.k8s.io", "resourceslices",
        Observer.ofShared(ResourceSlice::of, index::putSlice, index::removeSlice));
    return new NodeAuthorizer(index);
  }

  private void follow(String group, String plural, Observer observer) {
    followers.add(Follower.of(catalog, group, plural, observer));
  }

  /** Creates the console's login; empty if the console is turned off. */
  Optional<ConsoleLogin> console(ObjectStore store, Lookup lookup, SecureRandom random) {
    return Optional.of(settings.console()).filter(ConsoleSettings::enabled).map(console -> new ConsoleLogin(
        console, store, authentication(), singleSignOn::codeFlow, new ConsoleUrls(lookup), clock, random));
  }

  AccessGate gate(ObjectStore store, ProgramRoutes routes, Optional<ConsoleLogin> console) {
    return new AccessGate(authentication(), console, new Access(authorizer), routes, catalog.registry().release(),
        new AccessCaches(store, catalog, roleFollowers, clock), lockOuts);
  }

  private Authentication authentication() {
    var certificates = new ClientCertificates(() -> keys.get().clientAuthorities(), clock);
    var proxies = new ClientCertificates(keys.get().frontProxy().callerAuthorities(), clock);
    return new Authentication(new FrontProxyUsers(proxies, settings.proxyHeaders()), certificates,
        tokens, audiences(), singleSignOn.anonymousPaths());
  }

  /** The authentication settings published for aggregated servers, which must trust this server too. */
  ProxyHeaders publishedProxyHeaders() {
    var own = keys.get().frontProxy().identity().certificate();
    return settings.proxyHeaders().withProxy(Subject.of(own.getSubjectX500Principal()).commonName());
  }

  Authorizer authorizer() {
    return authorizer;
  }

  Reviews reviews() {
    return new Reviews(authorizer, tokens, audiences());
  }

  TokenIssuer issuer(RandomGenerator random) {
    return new TokenIssuer(settings.issuer(), audiences(), () -> keys.get().tokens(), clock,
        () -> Uuids.random(random));
  }

  List<Family> families() {
    return singleSignOn.families();
  }

  RbacIndex roles() {
    return roles;
  }

  /** Completes when all objects that authorization needs are in memory. */
  CompletableFuture<Void> synced() {
    return CompletableFuture.allOf(followers.stream().map(Follower::synced).toArray(CompletableFuture[]::new));
  }

  @Override
  public void close() {
    singleSignOn.close();
    followers.forEach(Follower::close);
  }
}
