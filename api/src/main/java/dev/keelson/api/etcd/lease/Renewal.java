package dev.keelson.api.etcd.lease;

import dev.keelson.api.etcd.call.Backend;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Renews a lease for a client in this process. Like any renewal, it changes only the leader's memory. */
public final class Renewal {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private Renewal() {}

  /** Completes with false if the lease has expired. */
  public static CompletableFuture<Boolean> renew(Backend backend, long lease) {
    return backend.replica().queryLeader(LeaseQuery.encode(new LeaseQuery.Renew(lease)), TIMEOUT)
        .thenApply(response -> LeaseQuery.decodeSeconds(response) > 0);
  }
}
