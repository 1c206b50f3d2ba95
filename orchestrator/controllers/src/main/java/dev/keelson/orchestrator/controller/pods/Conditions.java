package dev.keelson.orchestrator.controller.pods;

import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.view.AnyCondition;
import dev.keelson.orchestrator.view.HasConditions;
import dev.keelson.orchestrator.view.View;
import java.time.Instant;

/** Writes {@code status.conditions}. */
public final class Conditions {
  private Conditions() {}

  /**
   * Updates or appends a condition. Its lastTransitionTime changes only when its status does.
   *
   * @return the condition as it is now in the status, for fields that only some kinds have
   */
  public static <C extends View & AnyCondition> C put(HasConditions<C> status, Condition condition, Instant now) {
    var known = status.condition(condition.type());
    var written = known.orElseGet(status::newCondition);
    if (known.isEmpty()) {
      status.editConditions().add(written);
    }
    if (!written.status().equals(condition.status())) {
      written.setLastTransitionTime(now);
    }
    written.setType(condition.type()).setStatus(condition.status())
        .setReason(condition.reason()).setMessage(condition.message()).omitEmpty();
    return written;
  }

  /** Removes a condition, and also the list if that becomes empty. */
  public static <C extends View & AnyCondition> void remove(HasConditions<C> status, String type) {
    status.conditions().removeIf(condition -> condition.type().equals(type));
    if (status.conditions().isEmpty()) {
      status.removeConditions();
    }
  }

  /** Records which generation of the pod a condition is about. Servers before 1.34 drop that. */
  public static void stampGeneration(PodCondition condition, Pod pod) {
    if (pod.metadata().generation() > 0) {
      condition.setObservedGeneration(pod.metadata().generation());
    }
  }

  /** Records which generation of the pod a status is about. */
  public static void stampGeneration(PodStatus status, Pod pod) {
    if (pod.metadata().generation() > 0) {
      status.setObservedGeneration(pod.metadata().generation());
    }
  }
}
