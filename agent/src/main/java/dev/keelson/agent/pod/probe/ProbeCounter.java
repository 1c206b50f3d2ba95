package dev.keelson.agent.pod.probe;

import java.util.Optional;

/**
 * Counts consecutive results of a probe, and compares them with its thresholds.
 *
 * @param last whether the last result was a success
 * @param run how many consecutive results were the same; 0 before the first one
 * @param reported the last result that reached its threshold
 */
record ProbeCounter(boolean last, int run, Optional<Boolean> reported) {
  static final ProbeCounter EMPTY = new ProbeCounter(false, 0, Optional.empty());

  ProbeCounter count(boolean passed, ProbeSettings probe) {
    int consecutive = passed == last ? run + 1 : 1;
    boolean enough = consecutive >= (passed ? probe.successes() : probe.failures());
    return new ProbeCounter(passed, consecutive, enough ? Optional.of(passed) : reported);
  }
}
