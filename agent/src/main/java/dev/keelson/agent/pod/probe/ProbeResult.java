package dev.keelson.agent.pod.probe;

/**
 * The result of one probe.
 *
 * @param text the message for an event; empty after a success
 */
record ProbeResult(Verdict verdict, String text) {
  static final ProbeResult SUCCESS = new ProbeResult(Verdict.SUCCESS, "");
  /** The result for a paused pod, which is neither counted nor reported. */
  static final ProbeResult SUSPENDED = new ProbeResult(Verdict.UNKNOWN, "suspended");

  static ProbeResult failed(String text) {
    return new ProbeResult(Verdict.FAILURE, text);
  }

  enum Verdict {
    SUCCESS,
    /** Successful, with a warning. */
    WARNING,
    FAILURE,
    /** The probe could not be run, which says nothing about the container. */
    UNKNOWN
  }
}
