package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.util.Collection;
import java.util.Comparator;
import java.util.stream.Stream;

/** The time of the change that caused an update of endpoints, for measuring the delay. */
final class TriggerTime {
  private static final String ANNOTATION = "endpoints.kubernetes.io/last-change-trigger-time";

  private TriggerTime() {}

  /** Whether the object has the annotation, which only controllers write. */
  static boolean isAnnotated(ApiObject object) {
    return object.metadata().annotations().containsKey(ANNOTATION);
  }

  /** Annotates the time of the latest readiness change, or of the service's creation. Timestamps sort as strings. */
  static void annotate(ApiObject object, Service service, Collection<Pod> pods) {
    Stream.concat(Stream.of(service.metadata().creationTimestampText()),
            pods.stream().flatMap(pod -> pod.status().condition("Ready").stream())
                .map(PodCondition::lastTransitionTimeText))
        .max(Comparator.naturalOrder()).filter(time -> !time.isEmpty())
        .ifPresent(time -> object.editMetadata().editAnnotations().put(ANNOTATION, time));
  }
}
