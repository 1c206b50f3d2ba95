package dev.keelson.agent.pod;

import java.time.Instant;

/**
 * A container's exit, as reported by the runtime.
 *
 * @param reason such as {@code OOMKilled}; if empty, it is derived from the exit code
 * @param message the termination message, or empty
 * @param startedAt the epoch if unknown; the same holds for {@code finishedAt}
 */
public record ContainerExit(int exitCode, String reason, String message, Instant startedAt, Instant finishedAt) {
  /** Returns an exit of which only the code is known. It counts as having happened now. */
  public static ContainerExit of(int exitCode) {
    return new ContainerExit(exitCode, "", "", Instant.EPOCH, Instant.EPOCH);
  }
}
