package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.types.core.v1.Taint;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import dev.keelson.orchestrator.types.core.v1.Toleration;

/** The taints of a node that is down, and how tolerations match taints. */
public final class Taints {
  public static final String NOT_READY = "node.kubernetes.io/not-ready";
  public static final String UNREACHABLE = "node.kubernetes.io/unreachable";

  private Taints() {}

  /** Whether this is the NoExecute taint of a not-ready or unreachable node. */
  public static boolean isNodeDownTaint(Taint taint) {
    return taint.effect() == TaintEffect.NO_EXECUTE
        && (taint.key().equals(NOT_READY) || taint.key().equals(UNREACHABLE));
  }

  public static boolean tolerates(Toleration toleration, Taint taint) {
    var toleratedEffect = toleration.effectText();
    var toleratedKey = toleration.key();
    if (!(toleratedEffect.isEmpty() || toleratedEffect.equals(taint.effectText()))
        || !(toleratedKey.isEmpty() || toleratedKey.equals(taint.key()))) {
      return false;
    }
    return switch (toleration.operator()) {
      case EXISTS -> true;
      case EQUAL, UNSET -> toleration.value().equals(taint.value());
      default -> false;
    };
  }
}
