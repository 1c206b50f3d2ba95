package dev.keelson.raft.ratis.internal;

import java.util.function.BooleanSupplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * The operations of a started Ratis server that {@code LeaderAppends} and {@code LeaderCommits} need to bypass Ratis'
 * client path ("the direct path"). A simulation implements it too. Thread-safe.
 */
public interface DirectLog {
  /** Returns the division, which is also the lock under which Ratis changes term, role and configuration. */
  RaftServer.Division division();

  RaftLog log();

  /**
   * Commits up to {@code index}, as far as this member has the log on disk, and has the entries applied. The last of
   * them must be of {@code term} (Raft §5.4.2).
   */
  void commit(long index, long term);

  /** Runs {@code handler} on the log worker after each fsync. If it returns false, Ratis is notified as usual. */
  void afterFlush(BooleanSupplier handler);
}
