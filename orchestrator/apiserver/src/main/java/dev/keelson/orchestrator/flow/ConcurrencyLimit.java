package dev.keelson.orchestrator.flow;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;

/** Lets a fixed number of requests execute, and further ones wait in the order of their arrival. Thread-safe. */
public final class ConcurrencyLimit {
  private final int executingMax;
  private final long waitingMax;
  private final FlowClock time;
  private final SequencedSet<QueuedTicket> waiting = new LinkedHashSet<>();
  private int executing;

  public ConcurrencyLimit(int executingMax, long waitingMax, FlowClock time) {
    this.executingMax = executingMax;
    this.waitingMax = waitingMax;
    this.time = time;
  }

  /** Admits, queues or rejects a request. It leaves the queue after {@code timeout}. */
  public synchronized Ticket enter(Duration timeout) {
    var ticket = new QueuedTicket();
    if (executing < executingMax) {
      ticket.admit();
    } else if (waiting.size() >= waitingMax) {
      ticket.verdict.complete(Verdict.QUEUE_FULL);
    } else {
      waiting.add(ticket);
      ticket.cancelExpiry = time.after(timeout.toNanos(), () -> ticket.leave(Verdict.TIME_OUT));
    }
    return ticket;
  }

  /** Guarded by the limit's lock. */
  private final class QueuedTicket implements Ticket {
    private final CompletableFuture<Verdict> verdict = new CompletableFuture<>();
    private Runnable cancelExpiry = () -> { };
    private boolean isExecuting;

    void admit() {
      executing++;
      isExecuting = true;
      cancelExpiry.run();
      verdict.complete(Verdict.ADMITTED);
    }

    void leave(Verdict reason) {
      synchronized (ConcurrencyLimit.this) {
        if (waiting.remove(this)) {
          cancelExpiry.run();
          verdict.complete(reason);
        }
      }
    }

    @Override
    public CompletableFuture<Verdict> verdict() {
      return verdict;
    }

    @Override
    public void cancel() {
      leave(Verdict.CANCELLED);
    }

    @Override
    public void close() {
      synchronized (ConcurrencyLimit.this) {
        cancel();
        if (isExecuting) {
          isExecuting = false;
          executing--;
          if (!waiting.isEmpty()) {
            waiting.removeFirst().admit();
          }
        }
      }
    }
  }
}
