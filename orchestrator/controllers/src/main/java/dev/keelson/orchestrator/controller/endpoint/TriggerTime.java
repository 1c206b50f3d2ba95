package dev.keelson.orchestrator.controller.endpoint;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.object.Metadata;
import java.util.Collection;
import java.util.Comparator;
import java.util.stream.Stream;

/** The time of the change that caused an update of endpoints, for measuring the delay. */
final class TriggerTime {
  private static final String ANNOTATION = "endpoints.kubernetes.io/last-change-trigger-time";

  private TriggerTime() {}

  /** Whether a controller has made the object: people do not write such times. */
  static boolean isOn(ObjectNode object) {
    return object.path("metadata").path("annotations").has(ANNOTATION);
  }

  /** The last change of a pod's readiness, or the service's creation. Texts of times sort as the times do. */
  static void write(ObjectNode object, ObjectNode service, Collection<ObjectNode> pods) {
    Stream.concat(Stream.of(Metadata.text(service, "creationTimestamp")),
            pods.stream().flatMap(pod -> Conditions.find(pod, "Ready").stream())
                .map(ready -> ready.path("lastTransitionTime").asText("")))
        .max(Comparator.naturalOrder()).filter(time -> !time.isEmpty())
        .ifPresent(time -> Metadata.of(object).withObjectProperty("annotations").put(ANNOTATION, time));
  }
}
