package dev.keelson.orchestrator.operations.status;

/** The verdict of {@code keelson status}. Exit codes 1 and 2 mean, as for every command, that it could not run. */
public enum Health {
  HEALTHY(0),
  /** The cluster works, but something needs attention. */
  DEGRADED(3),
  /** The check timed out, so the cluster may be down or only slow. */
  UNKNOWN(4),
  /** It has no quorum, or no server responds. */
  DOWN(4);

  public final int exitCode;

  Health(int exitCode) {
    this.exitCode = exitCode;
  }
}
