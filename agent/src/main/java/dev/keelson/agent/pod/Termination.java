package dev.keelson.agent.pod;

import java.time.Instant;

/**
 * A container's termination, as the pod's status shows it.
 *
 * @param reason {@code Completed}, {@code Error}, {@code OOMKilled} ...
 * @param id the container ID; empty if no container was created
 */
public record Termination(
    int exitCode, String reason, String message, Instant startedAt, Instant finishedAt, String id) {
  /** The exit code after SIGKILL. */
  public static final int KILLED = 137;

  private static final int NEVER_STARTED = 128;

  /** Converts the runtime's report. {@code startedAt} and {@code now} replace the times that it lacks. */
  public static Termination of(ContainerExit end, Instant startedAt, Instant now, String id) {
    var reason = end.reason().isEmpty() ? end.exitCode() == 0 ? "Completed" : "Error" : end.reason();
    return new Termination(end.exitCode(), reason, end.message(), orIfUnknown(end.startedAt(), startedAt),
        orIfUnknown(end.finishedAt(), now), id);
  }

  private static Instant orIfUnknown(Instant reported, Instant seen) {
    return reported.equals(Instant.EPOCH) ? seen : reported;
  }

  /** Describes a container that was created but could not be started, as containerd reports it. */
  static Termination failedToStart(String message, Instant now, String id) {
    return new Termination(NEVER_STARTED, "StartError", message, now, now, id);
  }

  /** Describes a container that never ran before its pod terminated, as kubelet's status manager does. */
  static Termination unknown() {
    return new Termination(KILLED, "ContainerStatusUnknown",
        "The container could not be located when the pod was terminated", Instant.EPOCH, Instant.EPOCH, "");
  }

  boolean succeeded() {
    return exitCode == 0;
  }
}
