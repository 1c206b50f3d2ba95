package dev.keelson.api.etcd.lease;

import dev.keelson.api.etcd.call.Backend;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Renews a lease for a client in this process. Like any renewal, it changes only the leader's memory. */
public final class Renewal {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private Renewal() {}

  /** Completes with false if the lease has expired. */
  public static CompletableFuture<Boolean> of(Backend backend, long lease) {
    return backend.replica().askLeader(LeaseQuestion.encode(new LeaseQuestion.Renew(lease)), TIMEOUT)
        .thenApply(answer -> LeaseQuestion.seconds(answer) > 0);
  }
}
