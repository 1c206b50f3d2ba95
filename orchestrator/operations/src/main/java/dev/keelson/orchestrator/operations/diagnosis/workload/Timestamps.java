package dev.keelson.orchestrator.operations.diagnosis.workload;

import dev.keelson.orchestrator.operations.diagnosis.finding.References;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the times of events and pods. An absent time is the epoch, which a finding takes as unknown. */
final class Timestamps {
  private Timestamps() {}

  static Instant firstSeen(Event event) {
    return event.firstTimestamp().orElseGet(() -> lastSeen(event));
  }

  static Instant lastSeen(Event event) {
    return event.lastTimestamp().orElseGet(() -> References.creationTime(event));
  }

  /** Returns the latest event. Among events of the same second, the one written last wins. */
  static Optional<Event> latest(Stream<Event> events) {
    return events.reduce((first, second) -> lastSeen(first).isAfter(lastSeen(second)) ? first : second);
  }

  static Instant lastTransition(Pod pod) {
    return pod.status().conditions().stream().flatMap(condition -> condition.lastTransitionTime().stream())
        .max(Comparator.naturalOrder()).orElseGet(() -> References.creationTime(pod));
  }
}
