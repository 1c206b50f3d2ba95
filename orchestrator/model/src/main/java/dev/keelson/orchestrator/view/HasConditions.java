package dev.keelson.orchestrator.view;

import java.util.Optional;

/** A status with conditions. */
public interface HasConditions<C extends View & AnyCondition> {
  KeyedList<C> conditions();

  KeyedList<C> editConditions();

  HasConditions<C> removeConditions();

  /** An empty condition of this kind, which is not in the list yet. */
  C newCondition();

  default Optional<C> condition(String type) {
    return conditions().find(type);
  }

  default boolean isTrue(String type) {
    var condition = condition(type);
    return condition.isPresent() && condition.get().isTrue();
  }
}
