package dev.keelson.orchestrator.operations.diagnosis.workload;

import dev.keelson.orchestrator.operations.diagnosis.finding.References;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads owners and times. An absent time is the epoch, which a finding takes as unknown. */
final class Metadata {
  private Metadata() {}

  static Instant firstSeen(Event event) {
    return event.firstTimestamp().orElseGet(() -> lastSeen(event));
  }

  static Instant lastSeen(Event event) {
    return event.lastTimestamp().orElseGet(() -> References.created(event));
  }

  /** Of events within one second, the one that was written last. */
  static Optional<Event> latest(Stream<Event> events) {
    return events.reduce((first, second) -> lastSeen(first).isAfter(lastSeen(second)) ? first : second);
  }

  static Instant lastTransition(Pod pod) {
    return pod.status().conditions().stream().flatMap(condition -> condition.lastTransitionTime().stream())
        .max(Comparator.naturalOrder()).orElseGet(() -> References.created(pod));
  }

  /** Absent, with an empty kind and name, if the object has none. */
  static OwnerReference controller(ApiObject object) {
    return object.metadata().ownerReferences().stream().filter(owner -> owner.controller().orElse(false)).findFirst()
        .orElse(OwnerReference.ABSENT);
  }

  static boolean isControlledBy(ObjectType<?> type, ApiObject object) {
    return controller(object).kind().equals(type.kind());
  }
}
