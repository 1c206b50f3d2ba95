package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.value.Times;
import dev.keelson.orchestrator.view.View;
import java.time.Duration;
import java.time.Instant;

/**
 * The measured usage of a resource by a pod.
 *
 * @param milli the usage in thousandths of the resource's unit
 * @param at the end of the measurement window
 * @param window the length of the measurement window
 */
record UsageSample(long milli, Instant at, Duration window) {
  /** Returns the time of a sample. The response is not validated, so the field may have any JSON type. */
  static Instant timeOf(View sample) {
    var time = sample.json().path("timestamp");
    return time.isTextual() ? Times.parse(time.textValue()) : Instant.EPOCH;
  }
}
