package dev.keelson.api.etcd.call;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.metrics.RequestMetrics;
import dev.keelson.raft.Replica;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Proposes commands and turns refusals into errors. Thread-safe. */
public final class Proposals {
  private final Replica replica;
  private final Duration timeout;
  private final Duration grace;
  private final int requestBytesMax;
  private final RequestMetrics metrics;

  public Proposals(Replica replica, Duration timeout, int requestBytesMax, RequestMetrics metrics) {
    this(replica, timeout, Duration.ZERO, requestBytesMax, metrics);
  }

  private Proposals(Replica replica, Duration timeout, Duration grace, int requestBytesMax, RequestMetrics metrics) {
    this.replica = replica;
    this.timeout = timeout;
    this.grace = grace;
    this.requestBytesMax = requestBytesMax;
    this.metrics = metrics;
  }

  Proposals withGrace(Duration longer) {
    return new Proposals(replica, timeout, longer, requestBytesMax, metrics);
  }

  /** Submits a client's command. The limit applies to the request; etcd measures the slightly larger log entry. */
  public CompletableFuture<Reply> submit(Command command, int requestBytes) {
    if (requestBytes > requestBytesMax) {
      return Unary.refused(EtcdError.REQUEST_TOO_LARGE);
    }
    return submit(command);
  }

  /** Submits a command without a size check, for commands whose size no client controls. */
  public CompletableFuture<Reply> submit(Command command) {
    return submitRaw(command).thenApply(Proposals::throwIfRefused);
  }

  /** Like {@link #submit(Command)}, but returns refusals as replies, for callers with their own error messages. */
  public CompletableFuture<Reply> submitRaw(Command command) {
    return metrics.timed(command, () -> replica.propose(command, timeout, grace));
  }

  private static Reply throwIfRefused(Reply reply) {
    if (reply instanceof Reply.Refused refused) {
      throw Errors.of(refused.refusal()).exception();
    }
    return reply;
  }
}
