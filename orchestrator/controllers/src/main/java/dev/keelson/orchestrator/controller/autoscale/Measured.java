package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.value.Times;
import dev.keelson.orchestrator.view.View;
import java.time.Duration;
import java.time.Instant;

/**
 * The measured usage of a resource by a pod.
 *
 * @param milli thousandths of the resource's unit
 * @param at the end of the time in which it was measured
 * @param window how long that was
 */
record Measured(long milli, Instant at, Duration window) {
  /** When a metrics server took a sample. No codec has checked its response, so the time may have any type. */
  static Instant timeOf(View sample) {
    var time = sample.json().path("timestamp");
    return time.isTextual() ? Times.parse(time.textValue()) : Instant.EPOCH;
  }
}
