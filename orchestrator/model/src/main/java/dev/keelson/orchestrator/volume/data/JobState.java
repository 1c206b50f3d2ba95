package dev.keelson.orchestrator.volume.data;

import static java.util.Objects.requireNonNull;

import java.util.Map;

/**
 * An agent's response to a {@link Job}.
 *
 * @param message the progress or the error
 * @param results the snapshot or path of each volume, and {@code VOLUME.bytes}, {@code pauseMillis},
 *     {@code mountPoint} and {@code warning}; after a failure at most a {@link LostSnapshots}
 */
public record JobState(State state, String message, Map<String, String> results) {
  /** A queued job counts as running. */
  public enum State { RUNNING, DONE, FAILED }

  public JobState {
    requireNonNull(state, "state");
  }
}
