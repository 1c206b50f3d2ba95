package dev.keelson.raft.ratis.internal;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.server.raftlog.RaftLogIndex;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;

/**
 * Applies committed commands on Ratis' applying thread, in the place where that thread waits for a commit. Ratis would
 * update two caches and build a response for a client that does not exist, for every entry on every member.
 *
 * <p>Ratis gets its thread back for everything else: other kinds of entries, its own commits, checkpoints, and
 * shutdown. {@link #signal} and {@link #committed} are thread-safe.
 */
public final class ApplyLoop extends AwaitForSignal {
  private final RaftLog log;
  private final RaftLogIndex applied;
  private final Thread thread;
  private final Consumer<LogEntryProto> commands;
  /** True at first, because a signal may have gone to the object that this one replaces. */
  private final AtomicBoolean signalled = new AtomicBoolean(true);

  public ApplyLoop(RaftLog log, RaftLogIndex applied, Thread thread, Consumer<LogEntryProto> commands) {
    super(thread.getName());
    this.log = log;
    this.applied = applied;
    this.thread = thread;
    this.commands = commands;
  }

  /** Wakes the applying thread after the commit index has advanced without Ratis' knowledge. */
  void committed() {
    LockSupport.unpark(thread);
  }

  @Override
  public void signal() {
    signalled.set(true);
    LockSupport.unpark(thread);
  }

  /** Has no timeout: Ratis needs one only because its own class loses a signal that comes before the wait. */
  @Override
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    while (applyCommitted()) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      LockSupport.park(this);
    }
    return true;
  }

  /** Applies the committed commands. False if Ratis must get its thread back first. */
  public boolean applyCommitted() {
    while (true) {
      long committed = log.getLastCommittedIndex(); // first: a checkpoint is signalled before it moves the index
      if (signalled.getAndSet(false)) {
        return false;
      }
      if (applied.get() >= committed) {
        return true;
      }
      LogEntryProto next = read(applied.get() + 1);
      if (next == null || !next.hasStateMachineLogEntry()) {
        return false;
      }
      commands.accept(next);
      applied.incrementAndGet(_ -> { });
    }
  }

  private @Nullable LogEntryProto read(long index) {
    try {
      return log.get(index);
    } catch (RaftLogIOException _) {
      return null; // Ratis meets the same fault, and reports it
    }
  }
}
