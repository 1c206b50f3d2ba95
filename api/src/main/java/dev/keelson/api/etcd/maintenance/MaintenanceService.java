package dev.keelson.api.etcd.maintenance;

import dev.keelson.api.etcd.backup.SnapshotMethod;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.call.SlowTasks;
import dev.keelson.api.etcd.call.Unary;
import dev.keelson.api.etcd.cluster.ClusterVersion;
import dev.keelson.api.etcd.quota.Quota;
import dev.keelson.api.proto.etcd.DefragmentResponse;
import dev.keelson.api.proto.etcd.MaintenanceGrpc;
import dev.keelson.store.Store;
import io.grpc.ServerServiceDefinition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** {@code etcdserverpb.Maintenance}. */
public final class MaintenanceService {
  private MaintenanceService() {}

  /**
   * Creates the service.
   *
   * @param timeout how long a leader transfer may take
   * @param directory the directory for temporary snapshot files
   */
  public static ServerServiceDefinition define(
      Backend backend, ClusterVersion version, Quota quota, Duration timeout, Path directory) {
    Store store = backend.store();
    var hashes = new Hashes(store, backend.slowTasks(), backend.headers());
    return ServerServiceDefinition.builder(MaintenanceGrpc.SERVICE_NAME)
        .addMethod(Unary.method(MaintenanceGrpc.getStatusMethod(),
            new StatusVerb(store, backend.replica(), quota, backend.headers())))
        .addMethod(Unary.method(MaintenanceGrpc.getAlarmMethod(),
            new AlarmVerb(store, backend.reads(), backend.proposals(), backend.headers())))
        .addMethod(Unary.method(MaintenanceGrpc.getHashKVMethod(), hashes::hashKv))
        .addMethod(Unary.method(MaintenanceGrpc.getHashMethod(), hashes::hash))
        .addMethod(Unary.method(MaintenanceGrpc.getDefragmentMethod(),
            _ -> defragment(store, backend.slowTasks())))
        .addMethod(Unary.method(MaintenanceGrpc.getMoveLeaderMethod(),
            new MoveLeader(store, backend.replica(), timeout)))
        .addMethod(Unary.method(MaintenanceGrpc.getDowngradeMethod(), new Downgrade(backend, version)))
        .addMethod(SnapshotMethod.define(backend, timeout, directory))
        .build();
  }

  /** Starts a file compaction in the background and responds at once. As in etcd, the response has no header. */
  private static CompletableFuture<DefragmentResponse> defragment(Store store, SlowTasks slowTasks) {
    CompletableFuture<Boolean> work = slowTasks.run(() -> {
      store.compactFiles();
      return true;
    });
    return work.isCompletedExceptionally()
        ? work.thenApply(_ -> DefragmentResponse.getDefaultInstance())
        : CompletableFuture.completedFuture(DefragmentResponse.getDefaultInstance());
  }
}
