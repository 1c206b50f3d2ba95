package dev.keelson.raft.ratis;

import java.lang.reflect.Field;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ratis' thread that evicts log segments from memory.
 *
 * <p>It is stopped before the log is closed, because of a deadlock in Ratis: closing the log waits for the thread to
 * end while holding the lock that the thread needs if a segment has just been filled.
 */
final class CacheEviction {
  private static final Logger LOG = LoggerFactory.getLogger(CacheEviction.class);

  private CacheEviction() {}

  /** Ends the thread, and waits for that. Does nothing to a release of Ratis that is built in another way. */
  static void end(RaftLog log) {
    try {
      Field thread = log.getClass().getDeclaredField("cacheEviction");
      thread.setAccessible(true);
      if (thread.get(log) instanceof AutoCloseable eviction) {
        eviction.close();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (Exception other) {
      LOG.info("failed to stop Ratis' cache eviction thread early; Ratis will stop it: {}", other.toString());
    }
  }
}
