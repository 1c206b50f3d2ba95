package dev.keelson.agent.pod.probe;

import java.util.Optional;

/**
 * Counts consecutive results of a probe, and compares them with its thresholds.
 *
 * @param last the last answer
 * @param run how often it came in a row; 0 before the first one
 * @param reported what the container was last said to be; empty before that
 */
record ProbeCounter(boolean last, int run, Optional<Boolean> reported) {
  static final ProbeCounter EMPTY = new ProbeCounter(false, 0, Optional.empty());

  ProbeCounter count(boolean well, ProbeSettings probe) {
    int now = well == last ? run + 1 : 1;
    boolean enough = now >= (well ? probe.successes() : probe.failures());
    return new ProbeCounter(well, now, enough ? Optional.of(well) : reported);
  }
}
