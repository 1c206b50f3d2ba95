package dev.keelson.agent.pod.probe;

/**
 * The result of one probe.
 *
 * @param text what is to be said of it; empty when all is well
 */
record ProbeResult(Verdict verdict, String text) {
  static final ProbeResult SUCCESS = new ProbeResult(Verdict.SUCCESS, "");
  /** Of a pod that is paused; neither counted nor reported. */
  static final ProbeResult SUSPENDED = new ProbeResult(Verdict.UNKNOWN, "suspended");

  static ProbeResult failed(String text) {
    return new ProbeResult(Verdict.FAILURE, text);
  }

  /** What an answer amounts to. */
  enum Verdict {
    SUCCESS,
    /** Successful, with a warning. */
    WARNING,
    FAILURE,
    /** It could not be asked: this says nothing of the container. */
    UNKNOWN
  }
}
