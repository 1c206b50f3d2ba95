package dev.keelson.orchestrator.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.admission.PermissionCheck;
import dev.keelson.orchestrator.admission.plugin.DeviceAccess;
import dev.keelson.orchestrator.admission.plugin.DeviceTaintTimes;
import dev.keelson.orchestrator.admission.plugin.FencingNamespaces;
import dev.keelson.orchestrator.admission.plugin.Plugins;
import dev.keelson.orchestrator.admission.plugin.ReplicatedPods;
import dev.keelson.orchestrator.admission.plugin.RoleEscalation;
import dev.keelson.orchestrator.admission.plugin.node.OwnDevicePools;
import dev.keelson.orchestrator.admission.plugin.node.SuccessorRequests;
import dev.keelson.orchestrator.admission.policy.ParameterAccess;
import dev.keelson.orchestrator.aggregate.Aggregator;
import dev.keelson.orchestrator.aggregate.Availability;
import dev.keelson.orchestrator.allocate.ServiceAllocator;
import dev.keelson.orchestrator.allocate.ServiceRanges;
import dev.keelson.orchestrator.audit.trail.Auditor;
import dev.keelson.orchestrator.authn.IssuerDocuments;
import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.authz.Escalation;
import dev.keelson.orchestrator.authz.RbacKind;
import dev.keelson.orchestrator.bootstrap.AuthenticationConfigMap;
import dev.keelson.orchestrator.bootstrap.InitialObjects;
import dev.keelson.orchestrator.bootstrap.NamespaceDefaults;
import dev.keelson.orchestrator.bootstrap.ServerEndpoints;
import dev.keelson.orchestrator.bootstrap.TokenTracking;
import dev.keelson.orchestrator.client.MeteredTransport;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.client.tunnel.TunnelProtocol;
import dev.keelson.orchestrator.custom.AllKinds;
import dev.keelson.orchestrator.custom.CrdResources;
import dev.keelson.orchestrator.custom.CustomKinds;
import dev.keelson.orchestrator.discovery.DiscoveryHandler;
import dev.keelson.orchestrator.endpoint.CatalogLookup;
import dev.keelson.orchestrator.endpoint.Component;
import dev.keelson.orchestrator.endpoint.EndpointWiring;
import dev.keelson.orchestrator.endpoint.EndpointWiring.AccessServices;
import dev.keelson.orchestrator.endpoint.EndpointWiring.WritePipeline;
import dev.keelson.orchestrator.endpoint.ResourceCatalog;
import dev.keelson.orchestrator.endpoint.proxy.NodeDestinations;
import dev.keelson.orchestrator.history.Recorder;
import dev.keelson.orchestrator.history.Trimmer;
import dev.keelson.orchestrator.history.read.HistoryHandlers;
import dev.keelson.orchestrator.history.read.LastChanges;
import dev.keelson.orchestrator.kind.BuiltInKinds;
import dev.keelson.orchestrator.measure.NodeSummaries;
import dev.keelson.orchestrator.measure.NodeUsageHandler;
import dev.keelson.orchestrator.measure.ResourceMetrics;
import dev.keelson.orchestrator.measure.VolumeUsageHandler;
import dev.keelson.orchestrator.metrics.WorkMetrics;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.openapi.OpenApi;
import dev.keelson.orchestrator.pki.CertificateSpec;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.LiveKeys;
import dev.keelson.orchestrator.pki.PkiLimits;
import dev.keelson.orchestrator.registry.StoredLedger;
import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.registry.StoredServerRegistry;
import dev.keelson.orchestrator.relay.Dialer;
import dev.keelson.orchestrator.relay.NodeTunnels;
import dev.keelson.orchestrator.relay.Relay;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.server.background.AggregationKeeper;
import dev.keelson.orchestrator.server.background.CrdCleanup;
import dev.keelson.orchestrator.server.background.CrdObserver;
import dev.keelson.orchestrator.server.background.EndpointAnnouncer;
import dev.keelson.orchestrator.server.background.FlowKeeper;
import dev.keelson.orchestrator.server.background.Follower;
import dev.keelson.orchestrator.server.background.Follower.Observer;
import dev.keelson.orchestrator.server.background.Housekeeping;
import dev.keelson.orchestrator.server.background.LocalApiServices;
import dev.keelson.orchestrator.server.background.RoleAggregation;
import dev.keelson.orchestrator.server.background.RoleBootstrap;
import dev.keelson.orchestrator.server.background.ServerWrites;
import dev.keelson.orchestrator.server.background.ServiceCidrKeeper;
import dev.keelson.orchestrator.server.page.HealthHandler;
import dev.keelson.orchestrator.server.page.HealthHandler.Check;
import dev.keelson.orchestrator.server.page.OpenApiHandlers;
import dev.keelson.orchestrator.server.page.PathHandler;
import dev.keelson.orchestrator.server.page.PathRouter;
import dev.keelson.orchestrator.server.page.ProgramRoutes;
import dev.keelson.orchestrator.server.page.VersionHandler;
import dev.keelson.orchestrator.session.ConsoleLogin;
import dev.keelson.orchestrator.storage.Compactor;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.networking.v1.IPAddress;
import dev.keelson.orchestrator.types.networking.v1.ServiceCIDR;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.verb.SystemFields;
import dev.keelson.orchestrator.workload.NodeRequestsHandler;
import dev.keelson.orchestrator.workload.WorkloadsHandler;
import dev.keelson.orchestrator.zpages.ZPages;
import dev.keelson.serving.lifecycle.Closer;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Family.Kind;
import dev.keelson.serving.metrics.ProcessMetrics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Assembles the API server, on the thread that starts it. The accessors are thread-safe afterwards. */
final class Wiring {
  private static final Set<String> VERBS = Set.of(
      "get", "head", "list", "watch", "create", "update", "patch", "delete", "deletecollection", "post", "put");

  private final WorkMetrics workMetrics = new WorkMetrics();
  private final ProgramRoutes routes = new ProgramRoutes();
  private final EndpointAnnouncer announcer = new EndpointAnnouncer();
  private final ObjectStore store;
  private final ApiSettings settings;
  private final LiveKeys keys;
  private final AtomicReference<Identity> frontProxy;
  private final InstantSource clock;
  private final RandomGenerator idRandom;
  private final SecureRandom random = new SecureRandom();
  private final Schema schema = Schema.load();
  private final Auditor auditor;
  private final Trimmer trimmer;
  private final ResourceCatalog catalog;
  private final CatalogLookup lookup;
  private final NodeTunnels tunnels;
  private final Relay relay;
  private final NodeDestinations agents;
  private final AccessWiring access;
  private final ExtensionWiring extensions;
  private final WorkloadsHandler workloads;
  private final LastChanges lastChanges;
  private final Closer parts;

  /** Creates the components that all request handlers share, and adds those that must be closed to {@code parts}. */
  Wiring(ObjectStore store, ApiSettings settings, ClusterKeys keys, InstantSource clock, RandomGenerator idRandom,
      Closer parts) throws IOException {
    this.store = store;
    this.settings = settings;
    this.keys = new LiveKeys(keys);
    this.frontProxy = new AtomicReference<>(keys.frontProxy().identity());
    this.clock = clock;
    this.idRandom = idRandom;
    this.parts = parts;
    this.auditor = parts.add(Auditor.open(settings.audit(), clock, random)); // closed last, after all requests
    this.trimmer = parts.add(new Trimmer(store, settings.history(), clock));
    this.catalog = parts.add(new ResourceCatalog(Registry.builtIn(schema, settings.runtime()), store,
        new Recorder(store, settings.history(), trimmer, clock), clock));
    this.lookup = new CatalogLookup(catalog);
    this.tunnels = new NodeTunnels(node -> lookup.viewOrRead(Node.TYPE, "", node).isPresent());
    this.relay = relay();
    this.agents = new NodeDestinations(lookup, settings.nodes().addressTypes());
    this.access = parts.add(
        new AccessWiring(settings.access(), settings.restrictions().lockOuts(), this.keys, catalog, lookup, clock));
    this.extensions = new ExtensionWiring(lookup, access.authorizer(), random, clock);
    this.workloads = new WorkloadsHandler(lookup::entries, access(), clock);
    this.lastChanges = new LastChanges(store, settings.history(), catalog::registry, access(), clock);
  }

  /** Presents the new front-proxy certificate to aggregated servers from now on. */
  void replaceFrontProxy(ClusterKeys renewed) {
    frontProxy.set(renewed.frontProxy().identity());
  }

  LiveKeys keys() {
    return keys;
  }

  WorkMetrics workMetrics() {
    return workMetrics;
  }

  Transport metered(Transport transport) {
    return new MeteredTransport(transport, workMetrics.client(), clock);
  }

  EndpointAnnouncer announcer() {
    return announcer;
  }

  ProgramRoutes routes() {
    return routes;
  }

  NodeTunnels tunnels() {
    return tunnels;
  }

  CatalogLookup lookup() {
    return lookup;
  }

  ExtensionWiring extensions() {
    return extensions;
  }

  WorkloadsHandler workloads() {
    return workloads;
  }

  LastChanges lastChanges() {
    return lastChanges;
  }

  Access access() {
    return new Access(access.authorizer());
  }

  ApiHandler handler(Executor threads) {
    startHistory();
    StartRetries.run(new RoleBootstrap(catalog, new SystemFields(clock, random))::run);
    var ranges = serviceRanges();
    var allocator = new ServiceAllocator(new StoredLedger(store), ranges, settings.nodePortRange(), idRandom, clock);
    var pipelines = pipelines(allocator);
    var writes = new ServerWrites(catalog, pipelines);
    access.synced().join();
    serveCrds(writes).join();
    // Not earlier: the APIServices of resources that are not served yet would be deleted as stale.
    maintainSystemObjects(writes, allocator, ranges);
    extensions.follow(catalog, parts).join();
    var aggregator = aggregator();
    var availability = parts.add(new Availability(aggregator, List.of(ResourceMetrics.discovery()), lookup, clock));
    // Must be complete before the first response: if the garbage collector gets "not found", it deletes the dependents.
    parts.add(Follower.of(catalog, AggregationKeeper.GROUP, AggregationKeeper.PLURAL,
        new AggregationKeeper(aggregator, availability))).synced().join();
    var discovery = ByClient.of(
        catalog::registry, registry -> new DiscoveryHandler(registry, availability::served, settings.advertised()));
    var flows = new FlowControl(settings.flow(), catalog, parts);
    FlowKeeper.start(catalog, lookup, clock, parts);
    var traffic = parts.add(new Traffic(this::isServed, flows, clock));
    var summaries = new NodeSummaries(pipelines::summary, clock);
    routes.addSelfAuthorizing("GET", NodeUsageHandler.PATH,
        new NodeUsageHandler(pipelines::usageHistory, summaries, access())::handle);
    routes.addSelfAuthorizing("GET", VolumeUsageHandler.PATH,
        new VolumeUsageHandler(lookup, pipelines::volumeInventory, summaries, access(), clock)::handle);
    routes.addSelfAuthorizing("GET", NodeRequestsHandler.PATH,
        new NodeRequestsHandler(lookup::entries, access())::handle);
    routes.addSelfAuthorizing("GET", WorkloadsHandler.PATH, workloads::handle);
    routes.addSelfAuthorizing("GET", TunnelProtocol.CONTROL_PATH, tunnels::acceptControl);
    routes.addSelfAuthorizing("GET", TunnelProtocol.STREAM_PATH, tunnels::acceptStream);
    var console = access.console(store, lookup, random);
    console.ifPresent(login -> routes.addSelfAuthorizing("POST", ConsoleLogin.TICKETS_PATH, login::issueTicket));
    var router = new Router(aggregator, availability,
        new ResourceMetrics(lookup, summaries),
        pipelines.endpoints(catalog, components()), discovery, routes, console,
        flows.addDebugRoutes(nonResourceRouter(discovery, availability))
        .add("/metrics", metrics(traffic, availability)), settings.runtime().release());
    return new ApiHandler(access.gate(store, routes, console), router, traffic, flows, threads, clock, auditor);
  }

  private void startHistory() {
    trimmer.start();
    var pages = new HistoryHandlers(store, settings.history(), trimmer, catalog::registry, access(), clock);
    Map.<String, PathHandler>of("versions", pages::versions, "object", pages::object, "changes", pages::changes,
        "state", pages::state, "undo", pages::undo, "restore", pages::restore)
        .forEach((name, page) -> routes.addSelfAuthorizing("GET", HistoryHandlers.PATH + name, page));
  }

  private Aggregator aggregator() {
    return new Aggregator(lookup, settings.addressPolicy().alsoDenying(settings.address()), frontProxy::get,
        settings.access().proxyHeaders(), random, hasConsole());
  }

  /** Starts watching CRDs. The result completes when all existing ones are served. */
  private CompletableFuture<Void> serveCrds(ServerWrites writes) {
    var cleanup = parts.add(new CrdCleanup(catalog, writes));
    var definitions = new CrdObserver(catalog, schema, extensions.converter(), cleanup, writes, clock);
    return parts.add(Follower.of(catalog, CrdResources.GROUP, CrdResources.PLURAL, definitions)).synced();
  }

  private EndpointWiring pipelines(ServiceAllocator allocator) {
    var kinds = new AllKinds(
        new BuiltInKinds(settings.runtime().release()), new CustomKinds(settings.runtime().release()));
    PermissionCheck permission = (user, verb, group, resource, namespace, name) -> access.authorizer()
        .decide(Attributes.ofResource(user, verb, group, resource, namespace, name)).isAllowed();
    var restrictions = settings.restrictions();
    var fencing = new FencingNamespaces(restrictions.fencingNamespaces());
    var replicated = new ReplicatedPods(lookup, fencing);
    var admission = Plugins.standard(lookup, permission,
        idRandom, extensions.plugins(schema, kinds), settings.admission(), settings.runtime().release())
        .prepend(new DeviceTaintTimes(clock),
            new DeviceAccess(lookup, access.authorizer(), settings.runtime().release()))
        .prepend(new SuccessorRequests(restrictions.lockOuts()::successorUid), _ -> { })
        .prepend(replicated, replicated)
        .append(fencing)
        .append(restrictions.ownDevicePools() ? new OwnDevicePools() : _ -> { })
        .append(new ParameterAccess(lookup, permission))
        .append(new RoleEscalation(new Escalation(access.roles(), access.authorizer())));
    var writePipeline = new WritePipeline(schema, kinds,
        new FieldOwnership(clock, kinds.release(), extensions.converter()),
        admission, new ServiceClaims(allocator, kinds.release()), lookup);
    var accessServices = new AccessServices(access.issuer(random), access.reviews(),
        access(), relay, agents);
    return new EndpointWiring(writePipeline, accessServices, clock, idRandom);
  }

  byte[] readFromAgent(String node, String target, Duration limit) throws IOException {
    return relay.read(agents.of(node, target), User.ANONYMOUS, limit); // this relay sends no user name
  }

  private Relay relay() {
    var own = keys.derive(now ->
        Stream.concat(now.signer().map(Identity::certificate).stream(), now.clientAuthorities().stream()).distinct()
            .toList());
    return new Relay(new Dialer(this::nodeIdentity, settings.nodes().authorities(), own,
        settings.addressPolicy().alsoDenying(settings.address()), tunnels, clock), hasConsole());
  }

  private boolean hasConsole() {
    return settings.access().console().enabled();
  }

  /** This server's client certificate for agents. Only a bootstrap binding grants it permissions. */
  private Optional<Identity> nodeIdentity() {
    var form = CertificateSpec.client(Machines.SERVER_USER, List.of(), PkiLimits.LIFETIME);
    return settings.nodes().own().map(files -> files.get())
        .or(() -> keys.get().signer().map(signer -> new Issuer(clock, random).issue(signer, form)));
  }

  private ServiceRanges serviceRanges() {
    var configured = ServiceRanges.of(settings.serviceRange());
    return !settings.runtime().release().has(Feature.MULTI_CIDR_SERVICE_ALLOCATOR) ? configured
        : configured.withServiceCidrs(() -> lookup.list(ServiceCIDR.TYPE, ""),
        () -> lookup.all(ServiceCIDR.TYPE));
  }

  private void maintainSystemObjects(ServerWrites objects, ServiceAllocator allocator, ServiceRanges ranges) {
    var serviceCidr = new ServiceCidrKeeper(objects, lookup, ranges);
    StartRetries.run(serviceCidr::start);
    if (ranges.hasServiceCidrs()) {
      follow(ServiceCidrKeeper.GROUP, "ipaddresses", Observer.of(IPAddress::of, _ -> {},
          deleted -> allocator.restore(deleted, (namespace, name) -> lookup.read(Service.TYPE, namespace, name))));
    }
    int port = settings.address().getPort();
    var initialObjects = new InitialObjects(objects, allocator.firstAddress(), port);
    StartRetries.run(initialObjects::ensureAtStart);
    var proxy = keys.get().frontProxy();
    var authConfigMap = new AuthenticationConfigMap(objects, Certificates.pem(keys.get().clientAuthorities()),
        Certificates.pem(proxy.authorities()), access.publishedProxyHeaders());
    StartRetries.run(authConfigMap::ensure);
    if (settings.runtime().release().atLeast(Release.V1_33)) {
      var tracking = new TokenTracking(objects, clock);
      StartRetries.run(tracking::ensure);
      access.onSecretUsed(tracking::recordUse);
    }
    var namespaceDefaults = keys.derive(now -> new NamespaceDefaults(objects, Certificates.pem(now.rootAuthorities())));
    follow("", "namespaces", Observer.of(namespace -> addNamespaceObjects(namespaceDefaults.get(), namespace),
        _ -> {}));
    var clusterRoles = catalog.stored(RbacKind.GROUP, RbacKind.CLUSTER_ROLE.plural()).orElseThrow();
    follow(RbacKind.GROUP, RbacKind.CLUSTER_ROLE.plural(), new RoleAggregation(clusterRoles));
    var address = settings.advertised().replaceFirst(":\\d+$", "");
    announcer.use(new ServerEndpoints(objects, new StoredServerRegistry(store), address, port));
    parts.add(Compactor.start(store, Workers.SYSTEM));
    parts.add(new Housekeeping(initialObjects, serviceCidr, allocator,
        new LocalApiServices(catalog, lookup, new SystemFields(clock, random)), lookup, clock,
        settings.reservesDnsAddress()));
  }

  private void follow(String group, String plural, Observer observer) {
    parts.add(Follower.of(catalog, group, plural, observer));
  }

  private static void addNamespaceObjects(NamespaceDefaults namespaceDefaults, ObjectNode namespace) {
    if (!Metadata.isDeleting(namespace)) {
      namespaceDefaults.ensureDefaultAccount(Metadata.name(namespace));
    }
  }

  /** Returns the ComponentStatuses: the store, and the components that hold a leader lease. */
  private List<Component> components() {
    return List.of(
        new LeaderComponent("controller-manager", "kube-controller-manager", lookup, clock).component(),
        new LeaderComponent("scheduler", "kube-scheduler", lookup, clock).component(),
        new Component("etcd-0", () -> isStoreHealthy() ? Optional.empty()
            : Optional.of("the store is not responding")));
  }

  private PathRouter nonResourceRouter(ByClient<DiscoveryHandler> discovery, Availability availability) {
    var live = List.of(new Check("ping", () -> true), new Check("etcd", this::isStoreHealthy));
    var ready = List.of(new Check("ping", () -> true), new Check("etcd", () -> store.hasJoined() && isStoreHealthy()),
        new Check("informer-sync", () -> access.synced().isDone()), new Check("shutdown", announcer::isServing));
    var documents = keys.derive(now -> new IssuerDocuments(settings.access().issuer(),
        "https://" + settings.advertised() + IssuerDocuments.KEYS_PATH, now.tokens().verifying()));
    var described = OpenApi.of(catalog::registry, availability::documents, schema);
    var openApi = ByClient.of(catalog::registry, registry -> new OpenApiHandlers(described.withRegistry(registry)));
    var healthz = new HealthHandler("/healthz", withStoreChecks(live));
    var livez = new HealthHandler("/livez", live);
    var readyz = new HealthHandler("/readyz", withStoreChecks(ready));
    var release = settings.runtime().release();
    var pages = new PathRouter();
    if (release.has(Feature.COMPONENT_STATUSZ)) {
      pages.addZPages(new ZPages("kube-apiserver", release, settings.flags(), clock));
    }
    return pages.alsoList(discovery.listed()::paths)
        .add("/openapi/v2", call -> openApi.of(call).v2(call))
        .addTree("/openapi/v3", call -> openApi.of(call).v3(call))
        .addService("/version", new VersionHandler(release))
        .addTree("/healthz", healthz).addTree("/livez", livez).addTree("/readyz", readyz)
        .add("/metrics/slis", HealthHandler.sliHandler(List.of(healthz, livez, readyz)))
        .addService(IssuerDocuments.CONFIGURATION_PATH, text("application/json", () -> documents.get().configuration()))
        .addService(IssuerDocuments.KEYS_PATH, text(IssuerDocuments.KEYS_TYPE, () -> documents.get().keys()));
  }

  /** Adds the store's checks. /livez omits them, because a restart does not help if a KMS plugin is down. */
  private List<Check> withStoreChecks(List<Check> own) {
    return Stream.concat(own.stream(), store.checks().entrySet().stream()
        .map(check -> new Check(check.getKey(), check.getValue()::getAsBoolean))).toList();
  }

  /** Whether the resource exists: clients must not be able to create new metric series. */
  private boolean isServed(RequestInfo info) {
    return VERBS.contains(info.verb()) && info.target()
        .map(target -> catalog.registry().find(target.version(), target.resource())
            .filter(resource -> target.subresource().isEmpty() || resource.has(target.subresource())).isPresent())
        .orElse(true);
  }

  private PathHandler metrics(Traffic traffic, Availability availability) {
    var families = new ArrayList<>(traffic.families());
    families.addAll(availability.families());
    families.addAll(new ProcessMetrics().families());
    families.addAll(workMetrics.families());
    families.addAll(access.families());
    families.addAll(auditor.families());
    families.addAll(tunnels.families());
    families.addAll(store.metrics());
    families.add(Family.labelled("apiserver_storage_objects", Kind.GAUGE,
        "[STABLE] Number of stored objects at the time of last check split by kind.", this::storedObjects));
    return call -> {
      var all = new ArrayList<>(families);
      all.addAll(workMetrics.added());
      call.replyBytes(200, dev.keelson.serving.metrics.Registry.CONTENT_TYPE,
          new dev.keelson.serving.metrics.Registry(all).render());
    };
  }

  private Map<Map<String, String>, Double> storedObjects() {
    var counts = new HashMap<Map<String, String>, Double>();
    for (var resource : catalog.registry().stored()) {
      var name = resource.plural() + (resource.group().isEmpty() ? "" : "." + resource.group());
      counts.put(Map.of("resource", name), (double) store.count(StoredObjects.prefix(resource)));
    }
    return counts;
  }

  private static PathHandler text(String type, Supplier<String> body) {
    return call -> call.replyBytes(200, type, body.get().getBytes(StandardCharsets.UTF_8));
  }

  boolean isStoreHealthy() {
    try {
      store.probe();
      return true;
    } catch (RuntimeException unhealthy) {
      return false;
    }
  }
}
