package dev.keelson.api.etcd.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.api.etcd.answer.Headers;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.call.DirectLoop;
import dev.keelson.api.etcd.call.Proposals;
import dev.keelson.api.etcd.call.Reads;
import dev.keelson.api.etcd.call.SingleReplica;
import dev.keelson.api.etcd.call.SlowTasks;
import dev.keelson.api.etcd.metrics.RequestMetrics;
import dev.keelson.api.etcd.metrics.WorkMetrics;
import dev.keelson.api.etcd.quota.Quota;
import dev.keelson.api.etcd.quota.Space;
import dev.keelson.api.etcd.quota.SpaceGuard;
import dev.keelson.store.CommitListeners;
import dev.keelson.store.Store;
import dev.keelson.store.StoreSettings;
import dev.keelson.store.watch.WatchHub;
import dev.keelson.store.watch.WatchOrigin;
import dev.keelson.store.watch.WatchSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalKvTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(7);
  private static final byte[] KEY = {'k'};

  @Test
  void reads_and_writes_have_a_grace_for_a_stalled_disk_and_health_checks_have_none(@TempDir Path directory)
      throws IOException {
    try (var store = Store.open(directory, StoreSettings.DEFAULT, new CommitListeners());
        var slowTasks = new SlowTasks()) {
      var replica = new SingleReplica(store, _ -> new CompletableFuture<>());
      var backend = new Backend(store, replica, new Reads(replica, TIMEOUT, Runnable::run), slowTasks,
          new Proposals(replica, TIMEOUT, 1 << 20, new RequestMetrics()), new Headers(7, 8, () -> 3),
          new WorkMetrics());
      var space = new SpaceGuard(new Quota(-1), () -> new Space(1L << 30, 1L << 30), () -> 0, () -> true,
          () -> true, _ -> CompletableFuture.completedFuture(null));
      var hub = new WatchHub(
          new DirectLoop(), WatchOrigin.of(store), Runnable::run, new SplittableRandom(1), WatchSettings.DEFAULT);
      var local = new LocalKv(backend, space, hub, () -> 1);

      local.put(KEY, KEY, 0, 0).join();
      assertEquals(Limits.GRACE, replica.lastGrace());
      local.probe().join();
      assertEquals(Duration.ZERO, replica.lastGrace());
      local.fencedBy(KEY, 1).range(KEY, new byte[0], 0, 0).join();
      assertEquals(Limits.GRACE, replica.lastGrace());
    }
  }
}
