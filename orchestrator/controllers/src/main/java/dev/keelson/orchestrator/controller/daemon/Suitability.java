package dev.keelson.orchestrator.controller.daemon;

import dev.keelson.orchestrator.selector.NodeSelector;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;

/**
 * Decides whether a node can run the pod of a daemon set.
 *
 * @param shouldRun whether the node should get a pod
 * @param mayStay whether an existing pod may keep running
 */
record Suitability(boolean shouldRun, boolean mayStay) {
  private static final Suitability NONE = new Suitability(false, false);

  static Suitability of(DaemonSet set, Node node) {
    var spec = set.spec().template().spec();
    var wanted = spec.nodeName();
    if ((!wanted.isEmpty() && !wanted.equals(node.name())) || !NodeSelector.matchesPod(spec, node)) {
      return NONE;
    }
    var tolerations = Tolerations.of(set);
    boolean mayStay = tolerations.allow(node, TaintEffect.NO_EXECUTE);
    return new Suitability(mayStay && tolerations.allow(node, TaintEffect.NO_SCHEDULE), mayStay);
  }
}
