package dev.keelson.agent.pod.probe;

/** How a probe is executed. */
@FunctionalInterface
interface ProbeHandler {
  /** Runs the probe, and blocks at most for its timeout. */
  ProbeResult execute() throws InterruptedException;

  /** An exception must not end the probing: an event reports it, and the probe runs again. */
  default ProbeResult executeSafely() throws InterruptedException {
    try {
      return execute();
    } catch (RuntimeException broken) {
      return new ProbeResult(ProbeResult.Verdict.UNKNOWN, broken.toString());
    }
  }
}
