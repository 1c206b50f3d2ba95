package dev.keelson.orchestrator.scheduler.snapshot.node;

import dev.keelson.orchestrator.types.core.v1.TaintEffect;

/**
 * A toleration of a pod.
 *
 * @param key empty for every key
 * @param anyValue operator Exists: the value does not matter
 * @param effect unset for every effect
 */
public record Toleration(String key, boolean anyValue, String value, TaintEffect effect) {
  public Toleration {
    effect = effect == TaintEffect.UNRECOGNIZED ? TaintEffect.PREFER_NO_SCHEDULE : effect;
  }

  boolean tolerates(Taint taint) {
    if (effect != TaintEffect.UNSET && effect != taint.effect()) {
      return false;
    }
    if (!key.isEmpty() && !key.equals(taint.key())) {
      return false;
    }
    return anyValue || value.equals(taint.value());
  }

  public boolean coversPreferNoSchedule() {
    return effect == TaintEffect.UNSET || effect == TaintEffect.PREFER_NO_SCHEDULE;
  }
}
