package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pod.Placement;
import dev.keelson.orchestrator.pod.Taints;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import dev.keelson.orchestrator.types.core.v1.Toleration;
import dev.keelson.orchestrator.types.core.v1.TolerationOperator;
import java.util.List;

/** Lets a pod stay for five minutes on a node that is not ready or unreachable, unless it specifies something else. */
final class DefaultTolerationSeconds implements Mutator {
  private static final List<String> KEYS = List.of(Taints.NOT_READY, Taints.UNREACHABLE);
  private static final TaintEffect EFFECT = TaintEffect.NO_EXECUTE;

  @Override
  public void mutate(Review review) {
    if (review.subject().is(Pod.TYPE) && review.operation() != Operation.DELETE) {
      review.object(Pod.TYPE).ifPresent(DefaultTolerationSeconds::tolerate);
    }
  }

  private static void tolerate(Pod pod) {
    var spec = pod.editSpec();
    for (var key : KEYS) {
      if (!isTolerated(spec, key)) {
        spec.editTolerations().add(Toleration.empty().setKey(key).setOperator(TolerationOperator.EXISTS)
            .setEffect(EFFECT).setTolerationSeconds(Placement.DEFAULT_TOLERATION.getAsLong()));
      }
    }
  }

  /** An empty key or effect in a toleration matches any key or effect. */
  private static boolean isTolerated(PodSpec spec, String key) {
    for (var toleration : spec.tolerations()) {
      var toleratedKey = toleration.key();
      if ((toleratedKey.equals(key) || toleratedKey.isEmpty()) && toleration.effect().orElse(EFFECT) == EFFECT) {
        return true;
      }
    }
    return false;
  }
}
