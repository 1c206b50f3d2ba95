package dev.keelson.agent.pod;

import java.time.Instant;

/**
 * How a container ended.
 *
 * @param reason {@code Completed}, {@code Error}, {@code OOMKilled} ...
 * @param message empty for none
 * @param id the runtime's name of what ended; empty when it never was
 */
public record Termination(
    int exitCode, String reason, String message, Instant startedAt, Instant finishedAt, String id) {
  /** What a process ends with that was killed: 128 and the signal's number. */
  public static final int KILLED = 137;

  private static final int NEVER_STARTED = 128;

  /**
   * Of a container that ran.
   *
   * @param startedAt where the runtime does not know, as {@code now} for its end
   */
  public static Termination of(End end, Instant startedAt, Instant now, String id) {
    var reason = end.reason().isEmpty() ? end.exitCode() == 0 ? "Completed" : "Error" : end.reason();
    return new Termination(end.exitCode(), reason, end.message(), known(end.startedAt(), startedAt),
        known(end.finishedAt(), now), id);
  }

  private static Instant known(Instant reported, Instant seen) {
    return reported.equals(Instant.EPOCH) ? seen : reported;
  }

  /** For a container that was created but could not be started, as containerd reports it. */
  static Termination failedToStart(String message, Instant now, String id) {
    return new Termination(NEVER_STARTED, "StartError", message, now, now, id);
  }

  /** Of a container that should have run and did not when its pod ended (kubelet's status manager). */
  static Termination unknown() {
    return new Termination(KILLED, "ContainerStatusUnknown",
        "The container could not be located when the pod was terminated", Instant.EPOCH, Instant.EPOCH, "");
  }

  boolean succeeded() {
    return exitCode == 0;
  }
}
