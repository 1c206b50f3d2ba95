package dev.keelson.raft.proposal;

import dev.keelson.raft.leadership.Deadline;
import dev.keelson.store.command.Reply;
import java.util.concurrent.CompletableFuture;

/** A client's command that waits for its result. The replica's loop changes it; the applying thread completes it. */
public final class Proposal {
  /** The {@code onlyTerm} of a proposal that any leader may append. */
  static final long ANY_TERM = 0;

  private static final long UNSENT = 0;

  private final long id;
  private final byte[] command;
  private final long onlyTerm;
  private final Deadline deadline;
  private final CompletableFuture<Reply> reply = new CompletableFuture<>();
  private long sentTerm = UNSENT; // only the loop uses it
  private long sentNanos; // the loop writes it before the append, and the applying thread reads it afterwards

  Proposal(long id, byte[] command, long onlyTerm, Deadline deadline) {
    this.id = id;
    this.command = command;
    this.onlyTerm = onlyTerm;
    this.deadline = deadline;
  }

  public long id() {
    return id;
  }

  public CompletableFuture<Reply> reply() {
    return reply;
  }

  byte[] command() {
    return command;
  }

  long startedNanos() {
    return deadline.startedNanos();
  }

  long sentNanos() {
    return sentNanos;
  }

  Deadline deadline() {
    return deadline;
  }

  /** Whether a leader of that term may write it. */
  boolean isFor(long term) {
    return onlyTerm == ANY_TERM || onlyTerm == term;
  }

  /** Whether some leader may have it. */
  boolean isSent() {
    return sentTerm != UNSENT;
  }

  boolean isSentIn(long term) {
    return sentTerm == term;
  }

  boolean isSentBefore(long term) {
    return isSent() && sentTerm < term;
  }

  void markSent(long term, long nowNanos) {
    sentTerm = term;
    sentNanos = nowNanos;
  }

  void markUnsent() {
    sentTerm = UNSENT;
  }
}
