package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pod.Taints;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Taint;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;

/** Taints a new node as not ready, so that it gets no pods before it has reported to be ready. */
final class TaintNodesByCondition implements Mutator {
  private static final String KEY = Taints.NOT_READY;

  @Override
  public void mutate(Review review) {
    if (!review.creates(Node.TYPE)) {
      return;
    }
    review.object(Node.TYPE).ifPresent(node -> {
      var taints = node.editSpec().editTaints();
      if (taints.stream().noneMatch(taint -> taint.key().equals(KEY) && taint.effect() == TaintEffect.NO_SCHEDULE)) {
        taints.add(Taint.empty().setKey(KEY).setEffect(TaintEffect.NO_SCHEDULE));
      }
    });
  }
}
