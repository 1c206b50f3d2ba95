package dev.keelson.orchestrator.flow;

import java.util.concurrent.CompletableFuture;

/** The place of a request, first in a queue and then among those that execute. Thread-safe. */
public interface Ticket extends AutoCloseable {
  /** The ticket of a request that need not wait and occupies no seat. */
  Ticket FREE = new Ticket() {
    private final CompletableFuture<Verdict> admitted = CompletableFuture.completedFuture(Verdict.ADMITTED);

    @Override
    public CompletableFuture<Verdict> verdict() {
      return admitted;
    }

    @Override
    public void cancel() {}

    @Override
    public void close() {}
  };

  /** Returns the verdict, which is already complete if the request need not wait. */
  CompletableFuture<Verdict> verdict();

  /** Leaves the queue. Does nothing once there is a verdict. */
  void cancel();

  /** Leaves the queue or releases the seats. Idempotent. */
  @Override
  void close();
}
