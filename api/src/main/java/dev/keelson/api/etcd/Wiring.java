package dev.keelson.api.etcd;

import dev.keelson.api.etcd.answer.Headers;
import dev.keelson.api.etcd.auth.Accounts;
import dev.keelson.api.etcd.auth.Auth;
import dev.keelson.api.etcd.auth.Reservation;
import dev.keelson.api.etcd.auth.StaleCalls;
import dev.keelson.api.etcd.browse.StoreRoutes;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.call.CatchUp;
import dev.keelson.api.etcd.call.Limits;
import dev.keelson.api.etcd.call.Proposals;
import dev.keelson.api.etcd.call.Readers;
import dev.keelson.api.etcd.call.Reads;
import dev.keelson.api.etcd.call.RecoveryRequired;
import dev.keelson.api.etcd.call.SlowTasks;
import dev.keelson.api.etcd.call.TimedApplier;
import dev.keelson.api.etcd.cluster.ClusterFormat;
import dev.keelson.api.etcd.cluster.ClusterVersion;
import dev.keelson.api.etcd.cluster.LearnerQueries;
import dev.keelson.api.etcd.cluster.MemberChanges;
import dev.keelson.api.etcd.cluster.MembershipUpdates;
import dev.keelson.api.etcd.cluster.QueryRouter;
import dev.keelson.api.etcd.compaction.AutoCompactor;
import dev.keelson.api.etcd.config.MemberSettings;
import dev.keelson.api.etcd.config.Retention;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.config.UnixSocket;
import dev.keelson.api.etcd.console.StoreConsole;
import dev.keelson.api.etcd.corruption.CorruptionCheck;
import dev.keelson.api.etcd.corruption.PeerHashes;
import dev.keelson.api.etcd.gateway.Gateway;
import dev.keelson.api.etcd.lease.LeaseKeeper;
import dev.keelson.api.etcd.lease.LeaseSettings;
import dev.keelson.api.etcd.local.LocalMembers;
import dev.keelson.api.etcd.local.MemberReports;
import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.member.ForceNewCluster;
import dev.keelson.api.etcd.member.FormatMark;
import dev.keelson.api.etcd.member.Identity;
import dev.keelson.api.etcd.member.Publisher;
import dev.keelson.api.etcd.metrics.WorkMetrics;
import dev.keelson.api.etcd.ops.OpsEndpoints;
import dev.keelson.api.etcd.page.BrowserRules;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.api.etcd.quota.Quota;
import dev.keelson.api.etcd.takeover.EtcdImport;
import dev.keelson.api.etcd.tree.TreeListeners;
import dev.keelson.api.etcd.tree.TreeService;
import dev.keelson.api.etcd.tree.TtlSweeper;
import dev.keelson.api.etcd.v2.V2Api;
import dev.keelson.api.etcd.v2.auth.AuthTree;
import dev.keelson.api.etcd.v2.members.MembersForPeers;
import dev.keelson.api.etcd.v2.stats.LeaderTracker;
import dev.keelson.api.etcd.v2.stats.StatsEndpoints;
import dev.keelson.base.time.SystemTime;
import dev.keelson.raft.PeerHttpHandler;
import dev.keelson.raft.Replica;
import dev.keelson.raft.ReplicaDependencies;
import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.ratis.RatisReplica;
import dev.keelson.serving.grpc.InProcessCalls;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.server.HttpServer;
import dev.keelson.serving.http.server.SocketFile;
import dev.keelson.serving.lifecycle.Closer;
import dev.keelson.store.CommitListeners;
import dev.keelson.store.Store;
import dev.keelson.store.StoreSettings;
import dev.keelson.store.View;
import dev.keelson.store.loop.Loop;
import dev.keelson.store.loop.ThreadLoop;
import dev.keelson.store.model.Member;
import dev.keelson.store.v2.watch.TreeHub;
import dev.keelson.store.watch.WatchHub;
import dev.keelson.store.watch.WatchOrigin;
import dev.keelson.store.watch.WatchSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Creates and connects a member's parts in this order: store, replica, their listeners, services, HTTP server. Only the
 * thread that starts the member uses it.
 */
final class Wiring {
  /** Limits the wait for the initial corruption check, so a large store or a silent peer cannot delay the start. */
  private static final long FIRST_CHECK_WAIT_MILLIS = 2_000;

  private final Settings settings;
  private final DataDirectory directory;
  private final Identity identity;
  private final ReplicaSettings.Start startMode;
  private final SecurePorts secure;
  private final ExitCauses exitCauses;
  private final Closer closer;
  private final Reservation reservation;
  private final MemberReports reports;
  private final SystemTime time = SystemTime.CLOCK;
  private final WorkMetrics work = new WorkMetrics();
  private final long startedUnix = time.unixNanos();
  private final SplittableRandom random = new SplittableRandom();

  Wiring(
      Settings settings, DataDirectory directory, Boot boot, SecurePorts secure, ExitCauses exitCauses,
      Closer closer, Reservation reservation) {
    this.settings = settings;
    this.directory = directory;
    this.identity = boot.identity();
    this.startMode = boot.start();
    this.secure = secure;
    this.exitCauses = exitCauses;
    this.closer = closer;
    this.reservation = reservation;
    this.reports = new MemberReports(secure.peers().map(tls -> tls));
  }

  Server start() throws IOException {
    Readers readers = closer.add(new Readers("reader", Limits.READER_THREADS));
    Replicated replicated = build(readers);
    startReplication(replicated);
    return serve(replicated, readers);
  }

  /** The store, the replica that applies entries to it, and their listeners. */
  private record Replicated(Store store, RatisReplica replica, TimedApplier applier, WatchHub hub, TreeHub treeHub,
      LeaseKeeper keeper, MembershipUpdates members, Accounts accounts, AuthTree authTree, LeaderTracker leader,
      ClusterVersion version) {}

  /** Nothing is applied, and no listener is notified, before {@link #startReplication}. */
  private Replicated build(Readers readers) throws IOException {
    Readers history = closer.add(new Readers("history", Limits.HISTORY_THREADS));
    var commits = new CommitListeners();
    var leadership = new LeadershipListeners();
    var queries = new QueryRouter();
    Long cacheMib = Long.getLong("keelson.store.cache.mib"); // the container image sets it under a low memory limit
    var sizes = cacheMib == null ? StoreSettings.DEFAULT : StoreSettings.withCaches(cacheMib << 20);
    Store store = closer.add(Store.open(directory.store(), sizes, commits));
    var applier = new TimedApplier(store, time, work);
    var version = new ClusterVersion(store, identity.memberId(), reports::newestFormat, time);
    RatisReplica replica = replica(store, new ReplicaDependencies(
        applier, queries, leadership, exitCauses, peerHttpHandler(store, version, readers), secure.peers()
        .map(tls -> tls)));

    Loop expiry = loop("expiry");
    var all = new Replicated(store, replica, applier, watchHub(store, history),
        closer.add(new TreeHub(loop("tree"), store.tree())),
        new LeaseKeeper(expiry, time, leases(), store, replica, work),
        new MembershipUpdates(identity, store, replica), new Accounts(store), new AuthTree(store.tree()),
        new LeaderTracker(time, time), version);
    var sweeper = new TtlSweeper(expiry, time, time, store.tree(), replica, requestTimeout());
    // Users come first, so that no watcher gets newer events than its permissions.
    List.of(all.accounts, all.authTree, all.hub, all.keeper, new TreeListeners(all.treeHub, sweeper), all.members)
        .forEach(commits::add);
    var formatMark = new FormatMark(store, directory);
    commits.add(formatMark);
    formatMark.update();
    List.of(all.keeper, sweeper, all.leader, exitCauses).forEach(leadership::add);
    queries.add(LeaseKeeper.KINDS, all.keeper);
    queries.add(LearnerQueries.KINDS, new LearnerQueries(replica));
    return all;
  }

  private void startReplication(Replicated all) throws IOException {
    all.replica.reportWatchers(() -> all.hub.counters().watchers() + all.treeHub.watchers() > 0);
    all.replica.start();
    closer.add(all.replica);
    all.store.whenShrunk(all.replica::trimLog);
    removeOthers(all.store, all.replica);
    all.members.start();
    importEtcdData(all.store, all.replica);
    all.keeper.start();
    reports.start(all.store, all.replica, new Quota(settings.client().quotaBytes()).effectiveBytes());
  }

  private Server serve(Replicated all, Readers readers) throws IOException {
    Backend backend = backend(all.store, all.replica, readers);
    Loop upkeep = loop("upkeep");
    CompletableFuture<Void> checked = checkForCorruption(backend, upkeep);
    var format = new ClusterFormat(backend, reports::newestFormat);
    var changes = new MemberChanges(
        backend, format, settings.features().strictReconfiguration(), settings.features().learnersMax(), time,
        requestTimeout());
    CatchUp catchUp = catchUp(backend);
    var stale = new StaleCalls(catchUp, changes);
    Auth auth = closer.add(Auth.open(
        settings.auth(), reservation, new Quota(settings.client().quotaBytes()), all.accounts, backend, stale, time));
    var callChecks = new CallChecks(auth, all.members::isLearner, new RecoveryRequired(all.replica));
    var services = new Services(settings, backend, changes,
        new Services.StateListeners(all.hub, all.keeper, all.version), callChecks, directory.path(), upkeep);
    OpsEndpoints operations = operations(backend, all, services);
    var ports = new Listeners(settings.client(), secure.clients(), operations, readers, closer);
    ports.openMetricsPorts();
    HttpHandler v2 = v2(backend, changes, all.treeHub, all.leader, all.authTree, auth, catchUp);
    Optional<HttpHandler> guardedV2 =
        settings.features().v2() ? Optional.of(callChecks.recovery().guarding(v2)) : Optional.empty();
    Gateway gateway = gateway(services, operations, readers);
    var members = new LocalMembers(backend, changes, services.disk());
    var routes = new StoreRoutes(backend, auth.logins(), gateway, guardedV2, all.hub, members, reports);
    HttpServer server =
        ports.openClientPorts(services.all(), apis(gateway, guardedV2.orElse(v2), auth, routes), browserRules());
    closer.add(services).start();
    startCompaction(all.store, all.replica);
    CompletableFuture<Void> ready = publish(all.replica).thenRun(catchUp::published).thenCompose(_ -> checked);
    return new Server(server, services.local(), members, reports, format, routes, operations,
        v2 instanceof V2Api api ? ready.thenRun(api::warnIfUnprotected) : ready);
  }

  /**
   * Starts the corruption check. Readiness waits briefly for it, so that a server can repair itself without a restart.
   */
  private CompletableFuture<Void> checkForCorruption(Backend backend, Loop loop) throws IOException {
    var hashes = new PeerHashes(
        identity.clusterId(), identity.memberId(), backend.store(), backend.slowTasks(), reports, time);
    hashes.serve();
    return new CorruptionCheck(settings.corruption(), hashes, backend.proposals(), exitCauses, loop).start()
        .copy().completeOnTimeout(null, FIRST_CHECK_WAIT_MILLIS, TimeUnit.MILLISECONDS);
  }

  private CatchUp catchUp(Backend backend) {
    // Waiting requests resume on a reader thread, not on the replica's loop.
    var catchUp =
        new CatchUp(backend.replica()::status, () -> backend.reads().linearizable(() -> true), time::monotonicNanos);
    if (Publisher.isPublished(backend.store(), identity.memberId())) {
      catchUp.published();
    }
    return catchUp;
  }

  private BrowserRules browserRules() throws IOException {
    var given = settings.client().pages();
    return reservation.refusesForeignPages()
        ? BrowserRules.restrictive(given.origins(), given.hosts(), settings.cluster().clientUrls())
        : BrowserRules.permissive(given.origins(), given.hosts());
  }

  private WatchHub watchHub(Store store, Readers history) {
    var watchSettings = new WatchSettings(
        settings.features().watchProgressInterval(), WatchSettings.DEFAULT.ringBytes());
    return closer.add(new WatchHub(loop("watch"), WatchOrigin.of(store), history, random.split(), watchSettings));
  }

  /** A member started with --force-new-cluster leaves the other members permanently. */
  private void removeOthers(Store store, Replica replica) throws IOException {
    if (startMode == ReplicaSettings.Start.ALONE) {
      new ForceNewCluster(identity, replica, requestTimeout()).removeOthers(store);
      directory.setForcingNewCluster(false);
    }
  }

  /** Must run before clients connect and leases expire: a write in between would stop the rest of the import. */
  private void importEtcdData(Store store, Replica replica) throws IOException {
    Optional<Path> database = directory.etcdDatabase();
    if (database.isPresent()) {
      new EtcdImport(identity, store, replica, requestTimeout(), exitCauses.asFailure()).run(database.get());
    }
  }

  private OpsEndpoints operations(Backend backend, Replicated all, Services services) {
    return new OpsEndpoints(
        backend,
        all.applier,
        all.version,
        all.hub.counters(),
        services.all(),
        settings.features().handlingTimes(),
        new Quota(settings.client().quotaBytes()).effectiveBytes());
  }

  private Gateway gateway(Services services, OpsEndpoints operations, Executor readers) {
    return new Gateway(
        new InProcessCalls(services.all(), operations.calls(), time::monotonicNanos),
        Limits.messageBytesMax(settings.client().requestBytesMax()), settings.client().concurrentStreamsMax(),
        readers);
  }

  private Map<String, HttpHandler> apis(Gateway gateway, HttpHandler v2, Auth auth, StoreRoutes routes) {
    var apis = new LinkedHashMap<String, HttpHandler>();
    apis.put("/v2/", v2);
    if (settings.features().gateway()) {
      Gateway.PREFIXES.forEach(prefix -> apis.put(prefix, gateway));
    }
    if (settings.features().console()) {
      var console = new StoreConsole(auth, routes, time::monotonicNanos);
      StoreConsole.PREFIXES.forEach(prefix -> apis.put(prefix, console));
    }
    return apis;
  }

  private HttpHandler v2(
      Backend backend, MemberChanges changes, TreeHub hub, LeaderTracker leader, AuthTree authTree, Auth auth,
      CatchUp catchUp) {
    if (!settings.features().v2()) {
      return TextResponses::notFound;
    }
    Replica replica = backend.replica();
    var tree = new TreeService(backend.store().tree(), hub, replica, backend.reads(), requestTimeout(), time);
    var stats = new StatsEndpoints(
        settings.member().name(), identity.memberId(), startedUnix, replica, leader, tree::stats);
    return new V2Api(backend, changes, tree, stats.byPath(), authTree, auth, catchUp);
  }

  private PeerHttpHandler peerHttpHandler(Store store, ClusterVersion version, Readers readers) {
    return reports.pages(
        new MembersForPeers(store, readers, Long.toHexString(identity.clusterId()), version), readers);
  }

  private Loop loop(String name) {
    return closer.add(ThreadLoop.start(name, time,
        cause -> exitCauses.fault("the event loop " + name + " failed", cause)));
  }

  private LeaseSettings leases() {
    return new LeaseSettings(
        settings.member().timing().electionTimeout(), requestTimeout(), settings.features().leaseCheckpoints());
  }

  private RatisReplica replica(Store store, ReplicaDependencies dependencies) throws IOException {
    MemberSettings member = settings.member();
    Path log = member.logDirectory().isEmpty() ? directory.log() : Path.of(member.logDirectory());
    for (UnixSocket socket : member.peerSockets()) {
      try {
        new SocketFile(socket.file()).removeIfStale();
      } catch (IOException taken) {
        throw new IOException("cannot listen for peers on " + socket.file() + ": " + taken.getMessage(), taken);
      }
    }
    var replicaSettings = new ReplicaSettings(
        log,
        directory.checkpoints(),
        identity.clusterId(),
        identity.memberId(),
        members(store),
        startMode,
        member.peerAddresses(),
        member.timing().heartbeat(),
        member.timing().electionTimeout(),
        member.snapshotEntries(),
        Limits.messageBytesMax(settings.client().requestBytesMax()),
        member.fsync());
    if (startMode == ReplicaSettings.Start.ALONE) {
      directory.setForcingNewCluster(true);
    }
    return RatisReplica.open(replicaSettings, dependencies, time, random.split());
  }

  /** Returns the members from the store or, until the log has them, from the identity. */
  private List<Member> members(Store store) {
    try (View view = store.view()) {
      List<Member> known = view.members().isEmpty() ? identity.members() : view.members();
      return startMode == ReplicaSettings.Start.ALONE
          ? known.stream().filter(member -> member.id() == identity.memberId()).toList() : known;
    }
  }

  private Backend backend(Store store, Replica replica, Readers readers) {
    Duration timeout = requestTimeout();
    return new Backend(
        store,
        replica,
        new Reads(replica, timeout, readers),
        closer.add(new SlowTasks()),
        new Proposals(replica, timeout, settings.client().requestBytesMax(), work.requests()),
        new Headers(identity.clusterId(), identity.memberId(), () -> replica.status().term()),
        work);
  }

  private Duration requestTimeout() {
    return Limits.requestTimeout(settings.member().timing().electionTimeout());
  }

  private void startCompaction(Store store, Replica replica) {
    switch (settings.retention()) {
      case Retention.All _ -> {}
      case Retention.Period(Duration length) -> AutoCompactor
          .periodic(length, store::revision, replica, requestTimeout(), loop("compaction"), time).start();
      case Retention.Revisions(long count) -> AutoCompactor
          .byRevision(count, store::revision, replica, requestTimeout(), loop("compaction"), time).start();
    }
  }

  private CompletableFuture<Void> publish(Replica replica) {
    return new Publisher(replica, identity, requestTimeout())
        .publish(settings.member().name(), settings.cluster().clientUrls());
  }
}
