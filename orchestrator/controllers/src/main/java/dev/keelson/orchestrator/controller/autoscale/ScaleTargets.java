package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.client.discovery.ScaleClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Reads the targets of autoscalers, and remembers their selectors to detect overlaps. Thread-safe. */
final class ScaleTargets {
  private final ScaleClient kinds;
  private final Lister<Pod> pods;
  private final Map<ObjectKey, LabelSelector> selectors = new ConcurrentHashMap<>();

  ScaleTargets(ScaleClient kinds, Lister<Pod> pods) {
    this.kinds = kinds;
    this.pods = pods;
  }

  /** Reads the target of an autoscaler, and throws a {@link Refusal} if it does not exist. */
  ScaleTarget read(ObjectKey autoscaler, HorizontalPodAutoscaler object) {
    var scale = readOrForget(autoscaler, object);
    if (scale.selector().isEmpty()) {
      forget(autoscaler);
    } else {
      selectors.put(autoscaler, LabelSelector.parse(scale.selector()));
    }
    return scale;
  }

  /** Reads the target. If it is missing, forgets its selector, so that it blocks no other autoscaler. */
  private ScaleTarget readOrForget(ObjectKey autoscaler, HorizontalPodAutoscaler object) {
    try {
      return ScaleTarget.read(kinds, object);
    } catch (Refusal refusal) {
      if (refusal.reason() == Reason.NOT_FOUND) {
        forget(autoscaler);
      }
      throw refusal;
    }
  }

  /** Returns the autoscalers that select any of the target's pods. More than one would conflict. */
  List<ObjectKey> overlappingAutoscalers(ScaleTarget scale) {
    var labels = scale.pods(pods).stream().map(pod -> pod.metadata().labels()).toList();
    return selectors.entrySet().stream()
        .filter(entry -> entry.getKey().namespace().equals(scale.key().namespace())
            && labels.stream().anyMatch(entry.getValue()::matches))
        .map(Map.Entry::getKey).sorted().toList();
  }

  void forget(ObjectKey autoscaler) {
    selectors.remove(autoscaler);
  }
}
