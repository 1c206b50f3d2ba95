package dev.keelson.raft.read;

import dev.keelson.base.time.Time;
import dev.keelson.raft.ReplicationException;
import dev.keelson.raft.ReplicationException.Kind;
import dev.keelson.raft.leadership.Deadline;
import dev.keelson.raft.leadership.Leadership;
import dev.keelson.raft.leadership.MemberRole;
import dev.keelson.store.loop.Inbox;
import dev.keelson.store.loop.Loop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds linearizable reads until this member has applied the index that they need. Only the replica's loop calls it,
 * except for {@link #barrier}.
 *
 * <p>One request for an index is in flight at a time; reads that arrive meanwhile share the next one.
 */
public final class ReadIndexQueue {
  private static final Logger LOG = LoggerFactory.getLogger(ReadIndexQueue.class);
  private static final Duration WARNING_PERIOD = Duration.ofSeconds(10);

  private final Loop loop;
  private final Time time;
  private final Leadership leadership;
  private final Supplier<CompletableFuture<Long>> ownIndex;
  private final LongFunction<CompletableFuture<Long>> leaderIndex;
  private final AppliedIndex applied;
  private final Inbox<Read> inbox;
  private final AtomicInteger count = new AtomicInteger();
  private final TreeMap<Long, List<Read>> awaitingApply = new TreeMap<>();
  private List<Read> arrived = new ArrayList<>();
  private List<Read> inFlight = List.of();
  private long requestNumber;
  private boolean pausing;
  private long quietUntilNanos;

  /**
   * @param ownIndex confirms the commit index while this member leads
   * @param leaderIndex asks the leader with that id
   */
  public ReadIndexQueue(
      Loop loop,
      Time time,
      Leadership leadership,
      Supplier<CompletableFuture<Long>> ownIndex,
      LongFunction<CompletableFuture<Long>> leaderIndex,
      AppliedIndex applied) {
    this.loop = loop;
    this.time = time;
    this.leadership = leadership;
    this.ownIndex = ownIndex;
    this.leaderIndex = leaderIndex;
    this.applied = applied;
    this.quietUntilNanos = time.monotonicNanos();
    this.inbox = new Inbox<>(loop, read -> arrived.add(read), this::requestIndex);
  }

  public CompletableFuture<Void> barrier(Duration timeout, Duration grace) {
    if (count.incrementAndGet() > Limits.READS_MAX) {
      count.decrementAndGet();
      return CompletableFuture.failedFuture(
          new ReplicationException(Kind.TOO_MANY_REQUESTS, "too many pending linearizable reads"));
    }
    Read read = new Read(new CompletableFuture<>(), Deadline.after(time.monotonicNanos(), timeout, grace));
    inbox.put(read);
    return read.done;
  }

  public void roleChanged() {
    arrived.addAll(inFlight);
    inFlight = List.of();
    requestNumber++; // a late response is ignored
    requestIndex();
  }

  /** Completes the reads whose index has been applied. */
  public void advanced() {
    loop.assertOwned();
    do {
      while (!awaitingApply.isEmpty() && awaitingApply.firstKey() <= applied.index()) {
        awaitingApply.pollFirstEntry().getValue().forEach(this::finish);
      }
      applied.setAwaited(awaitingApply.isEmpty() ? AppliedIndex.NO_WAITER : awaitingApply.firstKey());
    // It may have advanced before the await.
    } while (!awaitingApply.isEmpty() && awaitingApply.firstKey() <= applied.index());
  }

  /** Fails the reads whose deadline has passed. */
  public void expireOverdue() {
    loop.assertOwned();
    long now = time.monotonicNanos();
    long leaderless = leadership.leaderlessNanos(now);
    Predicate<Read> isDue = read -> read.deadline.hasPassed(now, leaderless);
    List<Read> due = new ArrayList<>();
    all().forEach(reads -> reads.stream().filter(isDue).forEach(due::add));
    if (!due.isEmpty()) {
      logTimeout(now);
      arrived.removeIf(isDue);
      inFlight = inFlight.stream().filter(isDue.negate()).toList();
      awaitingApply.values().forEach(reads -> reads.removeIf(isDue));
      awaitingApply.values().removeIf(List::isEmpty);
      due.forEach(this::expire);
    }
  }

  public void stop() {
    loop.assertOwned();
    all().forEach(reads -> reads.forEach(read -> fail(read, Kind.STOPPED, "this member is stopping")));
    arrived.clear();
    inFlight = List.of();
    awaitingApply.clear();
  }

  /** Logs which step was slow, because the client's error does not say it. */
  private void logTimeout(long now) {
    if (now - quietUntilNanos < 0 || leadership.memberRole() instanceof MemberRole.Leaderless) {
      return;
    }
    quietUntilNanos = now + WARNING_PERIOD.toNanos();
    if (awaitingApply.isEmpty()) {
      LOG.warn("timed out waiting for read index response: the leader or its majority is slow");
    } else {
      LOG.warn("timed out waiting to apply entry {} for a read, with {} applied: this member's disk or CPU is slow",
          awaitingApply.firstKey(), applied.index());
    }
  }

  private List<List<Read>> all() {
    List<List<Read>> all = new ArrayList<>(awaitingApply.values());
    all.add(arrived);
    all.add(inFlight);
    return all;
  }

  private void requestIndex() {
    loop.assertOwned();
    if (arrived.isEmpty() || !inFlight.isEmpty() || pausing) {
      return;
    }
    switch (leadership.memberRole()) {
      case MemberRole.Leading _ -> awaitIndex(ownIndex.get());
      case MemberRole.Following(long _, long leader) -> awaitIndex(leaderIndex.apply(leader));
      case MemberRole.Leaderless _ -> { } // they wait for a leader until their deadlines
    }
  }

  private void awaitIndex(CompletableFuture<Long> response) {
    inFlight = arrived;
    arrived = new ArrayList<>();
    long number = ++requestNumber;
    loop.deliver(response, (index, _) -> {
      if (number == requestNumber) {
        onIndex(index);
      }
    });
  }

  private void onIndex(@Nullable Long index) {
    List<Read> asked = inFlight;
    inFlight = List.of();
    if (index != null) {
      hold(index, asked);
    } else {
      arrived.addAll(asked);
      pause();
    }
    requestIndex();
  }

  private void hold(long index, List<Read> reads) {
    if (applied.index() >= index) {
      reads.forEach(this::finish);
      return;
    }
    awaitingApply.computeIfAbsent(index, _ -> new ArrayList<>()).addAll(reads);
    advanced();
  }

  private void pause() {
    pausing = true;
    loop.after(Limits.RETRY_DELAY, () -> {
      pausing = false;
      requestIndex();
    });
  }

  private void finish(Read read) {
    count.decrementAndGet();
    read.done.complete(null);
  }

  private void expire(Read read) {
    if (leadership.memberRole() instanceof MemberRole.Leaderless) {
      fail(read, Kind.NO_LEADER, "timed out waiting for a leader");
    } else {
      fail(read, leadership.timeoutKind(read.deadline.startedNanos()), "timed out waiting for the read index");
    }
  }

  private void fail(Read read, Kind kind, String message) {
    count.decrementAndGet();
    read.done.completeExceptionally(new ReplicationException(kind, message));
  }

  private record Read(CompletableFuture<Void> done, Deadline deadline) {}
}
