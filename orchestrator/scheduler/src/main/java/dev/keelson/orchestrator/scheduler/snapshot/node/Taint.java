package dev.keelson.orchestrator.scheduler.snapshot.node;

import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import java.util.List;

/** A taint of a node, read once because it is checked for every pod. */
public record Taint(String key, String value, TaintEffect effect) {
  /** Treats an unknown effect as PreferNoSchedule. */
  public Taint {
    if (effect == TaintEffect.UNSET || effect == TaintEffect.UNRECOGNIZED) {
      effect = TaintEffect.PREFER_NO_SCHEDULE;
    }
  }

  public boolean isPreference() {
    return effect == TaintEffect.PREFER_NO_SCHEDULE;
  }

  public boolean isToleratedBy(List<Toleration> tolerations) {
    for (var toleration : tolerations) {
      if (toleration.tolerates(this)) {
        return true;
      }
    }
    return false;
  }
}
