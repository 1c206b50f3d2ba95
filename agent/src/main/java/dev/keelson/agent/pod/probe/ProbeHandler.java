package dev.keelson.agent.pod.probe;

/** How a probe is executed. */
@FunctionalInterface
interface ProbeHandler {
  /** Runs the probe, and blocks at most for its timeout. */
  ProbeResult execute() throws InterruptedException;
}
