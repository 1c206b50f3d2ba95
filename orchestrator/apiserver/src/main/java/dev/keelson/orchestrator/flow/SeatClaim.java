package dev.keelson.orchestrator.flow;

import java.util.concurrent.CompletableFuture;

/** A request's claim to seats of a level. Guarded by the dispatcher's lock. */
final class SeatClaim implements Ticket {
  enum State { WAITING, EXECUTING, STALLED, ENDED }

  final FlowRequest work;
  final Level level;
  final FlowCounts counts;
  final int width;
  final long arrived;
  State state = State.WAITING;
  long started;

  private final Dispatcher dispatcher;
  private final CompletableFuture<Verdict> verdict = new CompletableFuture<>();

  SeatClaim(Dispatcher dispatcher, FlowRequest work, Level level, long now) {
    this.dispatcher = dispatcher;
    this.work = work;
    this.level = level;
    this.counts = level.counts(work.flow().schema());
    this.width = level.width(work.bytes());
    this.arrived = now;
  }

  @Override
  public CompletableFuture<Verdict> verdict() {
    return verdict;
  }

  @Override
  public void cancel() {
    dispatcher.cancel(this);
  }

  @Override
  public void close() {
    dispatcher.end(this);
  }
}
