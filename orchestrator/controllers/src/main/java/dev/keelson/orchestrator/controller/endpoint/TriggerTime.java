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

  /** Whether a controller has made the object: people do not write such times. */
  static boolean isOn(ApiObject object) {
    return object.metadata().annotations().containsKey(ANNOTATION);
  }

  /** The last change of a pod's readiness, or the service's creation. Texts of times sort as the times do. */
  static void write(ApiObject object, Service service, Collection<Pod> pods) {
    Stream.concat(Stream.of(service.metadata().creationTimestampText()),
            pods.stream().flatMap(pod -> pod.status().condition("Ready").stream())
                .map(PodCondition::lastTransitionTimeText))
        .max(Comparator.naturalOrder()).filter(time -> !time.isEmpty())
        .ifPresent(time -> object.editMetadata().editAnnotations().put(ANNOTATION, time));
  }
}
