package dev.keelson.agent.pod.lifecycle;

import dev.keelson.agent.pod.status.ResizeStatus;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.value.Trees;
import java.util.List;

/**
 * Compares pod statuses. A known status covers a new one if it contains all its fields and conditions. Additional ones
 * are ignored, except resize conditions.
 */
final class StatusComparison {
  private StatusComparison() {}

  static boolean covers(PodStatus known, PodStatus status) {
    return status.json().propertyStream().allMatch(field -> field.getKey().equals(PodStatus.CONDITIONS_FIELD)
        ? status.conditions().stream().allMatch(each -> hasCondition(known, each))
        : Trees.same(known.json().path(field.getKey()), field.getValue()))
        && resizeConditions(status).containsAll(resizeConditions(known));
  }

  static List<String> resizeConditions(PodStatus status) {
    return status.conditions().stream().map(PodCondition::type).filter(ResizeStatus.CONDITIONS::contains).toList();
  }

  /** Whether both say the same about each container's restarts, readiness and state. Details are not compared. */
  static boolean agreeOnContainers(PodStatus one, PodStatus other) {
    return containers(one).equals(containers(other));
  }

  private record Container(int restarts, boolean ready, boolean running, boolean terminated) {}

  private static List<Container> containers(PodStatus status) {
    return Containers.statuses(status).stream()
        .map(each -> new Container(each.restartCount(), each.ready(),
            each.state().hasRunning(), each.state().hasTerminated()))
        .toList();
  }

  /** Ignores the timestamps, because the API omits a null one. */
  private static boolean hasCondition(PodStatus known, PodCondition condition) {
    return known.conditions().stream().anyMatch(each -> each.type().equals(condition.type())
        && each.status().equals(condition.status())
        && each.observedGeneration() == condition.observedGeneration()
        && each.reason().equals(condition.reason())
        && each.message().equals(condition.message()));
  }
}
