package dev.keelson.agent.volume;

import dev.keelson.agent.linux.FileTree;
import dev.keelson.agent.linux.Footprint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The disk usage of claims. Counting files can take minutes, so a scrape gets the last result and starts the next count
 * in the background. Without scrapes, nothing is counted. Thread-safe.
 */
public final class ClaimUsage {
  private static final Logger LOG = LoggerFactory.getLogger(ClaimUsage.class);

  /** Kubelet's period for volume statistics. */
  private static final Duration PAUSE_MIN = Duration.ofMinutes(1);

  /** The pause is at least this many times as long as the count, to use at most about 1% of a core. */
  private static final int PAUSE_FACTOR = 100;

  private final InstantSource clock;
  private final Executor executor;
  private final Map<Path, Footprint> known = new ConcurrentHashMap<>();

  /** When the next count may start; {@link Instant#MAX} while one runs. */
  private Instant due = Instant.MIN;

  public ClaimUsage(InstantSource clock, Executor executor) {
    this.clock = clock;
    this.executor = executor;
  }

  /** Returns the last results for these directories, and forgets all others. */
  public synchronized Map<Path, Footprint> of(Set<Path> directories) {
    if (!directories.isEmpty() && !clock.instant().isBefore(due)) {
      due = Instant.MAX;
      executor.execute(() -> count(directories));
    }
    known.keySet().retainAll(directories);
    return Map.copyOf(known);
  }

  /** Ends the pause if one of these directories has no result. */
  public synchronized void expedite(Set<Path> directories) {
    if (!due.equals(Instant.MAX) && !known.keySet().containsAll(directories)) {
      due = Instant.MIN;
    }
  }

  private void count(Set<Path> directories) {
    var began = clock.instant();
    for (var directory : directories) {
      try {
        known.put(directory, FileTree.footprint(directory.toRealPath()));
      } catch (IOException | RuntimeException failed) {
        known.remove(directory);
        LOG.debug("Failed to measure the disk usage of {}: {}", directory, failed.toString());
      }
    }
    var now = clock.instant();
    var pause = Duration.between(began, now).multipliedBy(PAUSE_FACTOR);
    synchronized (this) {
      due = now.plus(pause.compareTo(PAUSE_MIN) > 0 ? pause : PAUSE_MIN);
    }
  }
}
