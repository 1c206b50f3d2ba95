package dev.keelson.agent.pod.probe;

/** How a probe is executed. */
@FunctionalInterface
interface ProbeHandler {
  /** Waits for the answer, no longer than the probe allows. */
  ProbeResult ask() throws InterruptedException;
}
