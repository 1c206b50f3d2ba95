package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.Toleration;
import dev.keelson.orchestrator.types.core.v1.TolerationOperator;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Merges tolerations into a pod. Drops any that a wider one covers, since its shorter time could evict the pod. */
final class TolerationMerge {
  private TolerationMerge() {}

  static void into(PodSpec spec, List<Toleration> added) {
    var kept = new ArrayList<Toleration>();
    for (var next : Stream.concat(spec.tolerations().stream(), added.stream()).toList()) {
      if (kept.stream().noneMatch(each -> each.equals(next) || includes(each, next))) {
        kept.removeIf(each -> includes(next, each));
        kept.add(next.copy());
      }
    }
    if (!kept.isEmpty()) {
      spec.setTolerations(kept);
    }
  }

  private static boolean includes(Toleration wide, Toleration narrow) {
    boolean taints = switch (wide.operator()) {
      case EXISTS -> isAnyOrSame(wide.key(), narrow.key());
      // As in Kubernetes, a toleration that omits its operator is kept here.
      case EQUAL, UNSET -> narrow.operator() == TolerationOperator.EQUAL
          && wide.key().equals(narrow.key()) && wide.value().equals(narrow.value());
      default -> false;
    };
    return taints && isAnyOrSame(wide.effectText(), narrow.effectText()) && seconds(wide) >= seconds(narrow);
  }

  private static boolean isAnyOrSame(String wide, String narrow) {
    return wide.isEmpty() || wide.equals(narrow);
  }

  private static long seconds(Toleration toleration) {
    return toleration.tolerationSeconds().orElse(Long.MAX_VALUE);
  }
}
