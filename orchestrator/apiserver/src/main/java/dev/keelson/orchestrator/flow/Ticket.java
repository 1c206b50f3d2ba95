package dev.keelson.orchestrator.flow;

import java.util.concurrent.CompletableFuture;

/** The place of a request, first in a queue and then among those that execute. Any thread. */
public interface Ticket extends AutoCloseable {
  /** For a request that need not wait and occupies nothing. */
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

  /** Already complete if the request need not wait. */
  CompletableFuture<Verdict> verdict();

  /** Leaves the queue. Does nothing once there is a verdict. */
  void cancel();

  /** Gives up the place, whichever it is. May be called repeatedly. */
  @Override
  void close();
}
