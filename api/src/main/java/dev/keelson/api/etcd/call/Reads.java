package dev.keelson.api.etcd.call;

import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.raft.Replica;
import dev.keelson.raft.ReplicationException;
import dev.keelson.raft.ReplicationException.Kind;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs store reads on reader threads, because disk access must not block an event loop. Thread-safe. */
public final class Reads {
  private final Replica replica;
  private final Duration timeout;
  private final Duration grace;
  private final Executor readers;
  private final AtomicLong failed;
  private final AtomicLong timedOut;

  public Reads(Replica replica, Duration timeout, Executor readers) {
    this(replica, timeout, Duration.ZERO, readers, new AtomicLong(), new AtomicLong());
  }

  private Reads(
      Replica replica, Duration timeout, Duration grace, Executor readers, AtomicLong failed, AtomicLong timedOut) {
    this.replica = replica;
    this.timeout = timeout;
    this.grace = grace;
    this.readers = readers;
    this.failed = failed;
    this.timedOut = timedOut;
  }

  /** Returns a copy with another grace period, which shares the threads and counters. */
  Reads withGrace(Duration longer) {
    return new Reads(replica, timeout, longer, readers, failed, timedOut);
  }

  /** Runs {@code read} once this member has everything that any member had acknowledged before the call. */
  public <A> CompletableFuture<A> linearizable(Supplier<A> read) {
    return barrier().thenApplyAsync(_ -> read.get(), readers);
  }

  /** Completes once this member has everything that any member had acknowledged before the call. */
  public CompletableFuture<Void> barrier() {
    return replica.readBarrier(timeout, grace).whenComplete(this::count);
  }

  /** Runs {@code read} on this member's current state. */
  public <A> CompletableFuture<A> serializable(Supplier<A> read) {
    return CompletableFuture.supplyAsync(read, readers);
  }

  /** Returns the number of failed read barriers. */
  public long failed() {
    return failed.get();
  }

  /** Returns the number of read barriers that timed out. */
  public long timedOut() {
    return timedOut.get();
  }

  /** Runs a client's read. A serializable read fails while this member may lack writes from before a crash. */
  public <A> CompletableFuture<A> read(boolean serializable, Supplier<A> read) {
    return replica.isAside() ? Unary.refused(EtcdError.STEPPED_ASIDE) : probe(serializable, read);
  }

  /** Like {@link #read}, for health checks. A member that has stepped aside passes, since a restart would not help. */
  public <A> CompletableFuture<A> probe(boolean serializable, Supplier<A> read) {
    if (serializable && !replica.isRecovered()) {
      return Unary.refused(EtcdError.NOT_RECOVERED);
    }
    return serializable ? serializable(read) : linearizable(read);
  }

  private void count(@Nullable Void confirmed, @Nullable Throwable failure) {
    if (failure == null) {
      return;
    }
    failed.incrementAndGet();
    if (failure instanceof ReplicationException transientFailure && isTimeout(transientFailure.kind())) {
      timedOut.incrementAndGet();
    }
  }

  private static boolean isTimeout(Kind kind) {
    return switch (kind) {
      case TIMED_OUT, TIMED_OUT_LEADER_FAILURE, TIMED_OUT_CONNECTION_LOST -> true;
      case NO_LEADER, LEADER_CHANGED, TOO_MANY_REQUESTS, TOO_LARGE, NOT_LEADER, BAD_TRANSFEREE, STOPPED -> false;
    };
  }
}
