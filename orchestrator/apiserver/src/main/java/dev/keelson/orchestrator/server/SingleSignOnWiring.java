package dev.keelson.orchestrator.server;

import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.authn.TokenAuthenticator;
import dev.keelson.orchestrator.authn.WebhookTokens;
import dev.keelson.orchestrator.authn.oidc.AuthenticationConfig;
import dev.keelson.orchestrator.authn.oidc.CodeFlow;
import dev.keelson.orchestrator.authn.oidc.OidcTokens;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.authz.webhook.AuthorizationConfig;
import dev.keelson.orchestrator.authz.webhook.AuthorizerEntry;
import dev.keelson.orchestrator.authz.webhook.ConfiguredAuthorizers;
import dev.keelson.orchestrator.config.ReloadedFile;
import dev.keelson.serving.lifecycle.Closer;
import dev.keelson.serving.metrics.Family;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Creates the authenticators and authorizers that depend on other systems, and reloads their files. The thread that
 * starts the server sets all fields; request threads only read them.
 */
final class SingleSignOnWiring implements AutoCloseable {
  private final AccessSettings access;
  private final SingleSignOn settings;
  private final InstantSource clock;
  private final Closer parts = new Closer();
  private final List<Family> families = new ArrayList<>();
  private Optional<AuthenticationConfig.Anonymous> anonymous = Optional.empty();
  private Optional<OidcTokens> issuers = Optional.empty();

  /** Creates the authorizer of a type other than Webhook. */
  @FunctionalInterface
  interface BuiltIn {
    Authorizer create(String type) throws IOException;
  }

  SingleSignOnWiring(AccessSettings access, InstantSource clock) {
    this.access = access;
    this.settings = access.singleSignOn();
    this.clock = clock;
  }

  /** Creates the authenticators in kube-apiserver's order. They follow those for the server's own tokens. */
  List<TokenAuthenticator> tokens(List<String> audiences) throws IOException {
    var authenticators = new ArrayList<TokenAuthenticator>();
    if (settings.issuer().isPresent() || settings.authenticationConfig().isPresent()) {
      var oidc = parts.add(new OidcTokens(audiences, clock));
      oidc.configure(settings.issuer().stream().toList());
      if (settings.authenticationConfig().isPresent()) {
        follow(settings.authenticationConfig().get(), oidc);
      }
      families.addAll(oidc.families());
      authenticators.add(oidc);
      issuers = Optional.of(oidc);
    }
    settings.tokenWebhook().ifPresent(webhook -> authenticators.add(new WebhookTokens(webhook, audiences, clock)));
    return authenticators;
  }

  private void follow(Path path, OidcTokens oidc) throws IOException {
    var file = TextFile.read(path);
    var first = AuthenticationConfig.read(file, access.issuer());
    anonymous = first.anonymous();
    oidc.configure(first.issuers());
    reload(new ReloadedFile("authentication", path, file, changed -> {
      var next = AuthenticationConfig.read(changed, access.issuer());
      if (!next.anonymous().equals(first.anonymous())) {
        throw new IOException(path + ": a change of the field anonymous needs a restart");
      }
      oidc.configure(next.issuers());
    }, clock));
  }

  /** The paths that need no credentials. Valid after {@link #tokens}. */
  Predicate<String> anonymousPaths() {
    return anonymous.orElse(new AuthenticationConfig.Anonymous(access.anonymous(), Set.of()))::allows;
  }

  /** Empty while no issuer is configured. Valid after {@link #tokens}. */
  Optional<CodeFlow> codeFlow() {
    return issuers.flatMap(OidcTokens::codeFlow);
  }

  Authorizer authorizer(BuiltIn factory) throws IOException {
    var path = settings.authorizationConfig();
    var file = path.isPresent() ? Optional.of(TextFile.read(path.get())) : Optional.<TextFile>empty();
    var entries = file.isPresent() ? AuthorizationConfig.read(file.get()) : modes();
    var builtIn = new HashMap<String, Authorizer>();
    for (var entry : entries) {
      if (entry.webhook().isEmpty() && !builtIn.containsKey(entry.type())) {
        builtIn.put(entry.type(), factory.create(entry.type()));
      }
    }
    var chain = new ConfiguredAuthorizers(builtIn, clock);
    chain.configure(entries);
    families.addAll(chain.families());
    file.ifPresent(loaded -> reload(new ReloadedFile("authorization", path.orElseThrow(), loaded,
        changed -> chain.configure(AuthorizationConfig.read(changed)), clock)));
    return chain;
  }

  private List<AuthorizerEntry> modes() {
    return access.modes().stream().map(mode -> mode.equals(AuthorizerEntry.WEBHOOK)
        ? new AuthorizerEntry(mode, "default", settings.authorizationWebhook())
        : new AuthorizerEntry(mode, mode.toLowerCase(Locale.ROOT), Optional.empty())).toList();
  }

  private void reload(ReloadedFile file) {
    families.addAll(parts.add(file.start()).families());
  }

  List<Family> families() {
    return families;
  }

  @Override
  public void close() {
    parts.close();
  }
}
