package dev.keelson.api.etcd;

import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.call.LeaderLoss;
import dev.keelson.api.etcd.call.Limits;
import dev.keelson.api.etcd.cluster.ClusterService;
import dev.keelson.api.etcd.cluster.ClusterVersion;
import dev.keelson.api.etcd.cluster.MemberChanges;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.health.HealthService;
import dev.keelson.api.etcd.kv.KvService;
import dev.keelson.api.etcd.lease.LeaseKeeper;
import dev.keelson.api.etcd.lease.LeaseService;
import dev.keelson.api.etcd.lease.LeaseSettings;
import dev.keelson.api.etcd.local.LocalKv;
import dev.keelson.api.etcd.maintenance.MaintenanceService;
import dev.keelson.api.etcd.quota.DiskWatch;
import dev.keelson.api.etcd.quota.Quota;
import dev.keelson.api.etcd.quota.SpaceGuard;
import dev.keelson.api.etcd.quota.SpaceMeter;
import dev.keelson.api.etcd.recipe.ElectionService;
import dev.keelson.api.etcd.recipe.LockService;
import dev.keelson.api.etcd.watch.WatchService;
import dev.keelson.raft.Participation;
import dev.keelson.serving.grpc.InProcessCalls;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import dev.keelson.store.loop.Loop;
import dev.keelson.store.model.Alarm;
import dev.keelson.store.watch.WatchHub;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Creates the gRPC services of a member and the in-process {@link LocalKv}. Immutable after construction. */
final class Services implements AutoCloseable {
  private final List<ServerServiceDefinition> all;
  private final LocalKv local;
  private final SpaceMeter meter;
  private final DiskWatch disk;
  private final HealthService health = new HealthService();

  /** The objects that follow the replicated state and that services use. */
  record StateListeners(WatchHub hub, LeaseKeeper leases, ClusterVersion version) {}

  Services(
      Settings settings, Backend backend, MemberChanges changes, StateListeners followers, CallChecks callChecks,
      Path directory, Loop upkeep)
      throws IOException {
    Duration electionTimeout = settings.member().timing().electionTimeout();
    Duration timeout = Limits.requestTimeout(electionTimeout);
    var leases = new LeaseSettings(electionTimeout, timeout, settings.features().leaseCheckpoints());
    Store store = backend.store();
    var quota = new Quota(settings.client().quotaBytes());
    var alarm = new Alarm(backend.headers().memberId(), Alarm.Kind.NOSPACE);
    this.meter = new SpaceMeter(store::sizeBytes, disks(directory, settings.member().logDirectory()), upkeep);
    this.disk = new DiskWatch(upkeep, backend.replica(), alarm, () -> isRaised(store, alarm), directory, timeout);
    var guard = new SpaceGuard(quota, meter, SpaceGuard.dataBytes(store), () -> isRaised(store, alarm),
        () -> backend.replica().participation() == Participation.NEEDED, disk::raise);
    BooleanSupplier leaderKnown = () -> backend.replica().status().leaderId() != 0;
    var leaderLoss = new LeaderLoss(upkeep, leaderKnown, electionTimeout);
    var random = new Random();
    this.local = new LocalKv(backend, guard, followers.hub(), random::nextLong);
    int messageBytesMax = Limits.messageBytesMax(settings.client().requestBytesMax());
    var primary = callChecks.withAuthChecks(Stream.of(
        KvService.define(backend, guard, settings.client().txnOpsMax()),
        LeaseService.define(backend, guard, leaderLoss, leases, followers.leases(), random::nextLong,
            callChecks.auth().interceptor()),
        WatchService.define(
            followers.hub(), backend.headers(), leaderLoss, messageBytesMax, callChecks.auth().interceptor(),
            backend.work().watches()),
        MaintenanceService.define(backend, followers.version(), quota, timeout, directory),
        ClusterService.define(backend, changes),
        callChecks.auth().service(),
        health.bindService()));
    var inProcess = InProcessCalls.withoutMetrics(primary);
    this.all = callChecks.withRemoteChecks(
        Stream.concat(primary.stream(), Stream.of(LockService.define(inProcess), ElectionService.define(inProcess))),
        leaderKnown);
  }

  private static List<FileStore> disks(Path directory, String logDirectory) throws IOException {
    return logDirectory.isEmpty()
        ? List.of(Files.getFileStore(directory))
        : List.of(Files.getFileStore(directory), Files.getFileStore(Path.of(logDirectory)));
  }

  private static boolean isRaised(Store store, Alarm alarm) {
    try (View view = store.view()) {
      return view.alarms().contains(alarm);
    }
  }

  List<ServerServiceDefinition> all() {
    return all;
  }

  LocalKv local() {
    return local;
  }

  DiskWatch disk() {
    return disk;
  }

  void start() {
    meter.start(disk::onMeasurement);
  }

  /** Reports "not serving" to health watchers before their connections are closed. */
  @Override
  public void close() {
    health.stop();
  }
}
