package dev.keelson.orchestrator.storage.etcd;

import dev.keelson.api.proto.etcd.MaintenanceGrpc;
import dev.keelson.api.proto.etcd.StatusRequest;
import dev.keelson.api.proto.etcd.StatusResponse;
import dev.keelson.base.worker.Threads;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Caches the size and quota that one etcd member last reported (the quota from etcd 3.6 on). A caller that finds them
 * outdated starts a refresh on a new thread, and does not wait for it. Thread-safe.
 */
final class EtcdSpace {
  private static final Duration AGE_MAX = Duration.ofSeconds(2);

  private final EtcdChannel channel;
  private final InstantSource time;
  private final AtomicBoolean refreshing = new AtomicBoolean();
  private volatile Report last = new Report(StatusResponse.getDefaultInstance(), Instant.EPOCH);

  private record Report(StatusResponse status, Instant refreshed) {}

  EtcdSpace(EtcdChannel channel, InstantSource time) {
    this.channel = channel;
    this.time = time;
  }

  /** Whether a quarter of the quota would still be free; true if the quota is not known. */
  boolean hasSpareQuota(int bytes) {
    var now = current();
    return now.getDbSizeQuota() <= 0 || now.getDbSizeInUse() + bytes < now.getDbSizeQuota() / 4 * 3;
  }

  OptionalLong quotaBytes() {
    long quota = current().getDbSizeQuota();
    return quota > 0 ? OptionalLong.of(quota) : OptionalLong.empty();
  }

  private StatusResponse current() {
    if (Duration.between(last.refreshed(), time.instant()).abs().compareTo(AGE_MAX) > 0
        && refreshing.compareAndSet(false, true)) {
      Threads.start("store-space", this::refresh);
    }
    return last.status();
  }

  private void refresh() {
    var status = last.status();
    try {
      status = channel.callOnce(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
    } catch (StatusRuntimeException _) {
      // The last report stays; the calls that need the store report the failure.
    } finally {
      last = new Report(status, time.instant());
      refreshing.set(false);
    }
  }
}
