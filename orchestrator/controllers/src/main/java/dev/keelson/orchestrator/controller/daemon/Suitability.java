package dev.keelson.orchestrator.controller.daemon;

import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorRequirement;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorTerm;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import java.util.List;
import java.util.Map;

/**
 * Decides whether a node can run the pod of a daemon set.
 *
 * @param shouldRun it is to have one
 * @param mayStay one that is there may stay
 */
record Suitability(boolean shouldRun, boolean mayStay) {
  private static final Suitability NONE = new Suitability(false, false);

  static Suitability of(DaemonSet set, Node node) {
    var spec = set.spec().template().spec();
    var wanted = spec.nodeName();
    if ((!wanted.isEmpty() && !wanted.equals(node.name())) || !isSelected(spec, node)) {
      return NONE;
    }
    var tolerations = Tolerations.of(set);
    boolean mayStay = tolerations.allow(node, TaintEffect.NO_EXECUTE);
    return new Suitability(mayStay && tolerations.allow(node, TaintEffect.NO_SCHEDULE), mayStay);
  }

  private static boolean isSelected(PodSpec spec, Node node) {
    var labels = node.metadata().labels();
    if (!LabelSelector.ofLabels(spec.nodeSelector()).matches(labels)) {
      return false;
    }
    var required = spec.affinity().nodeAffinity().requiredDuringSchedulingIgnoredDuringExecution();
    return !required.hasNodeSelectorTerms()
        || required.nodeSelectorTerms().stream().anyMatch(term -> isMet(term, node));
  }

  /** A term that says nothing holds for no node. */
  private static boolean isMet(NodeSelectorTerm term, Node node) {
    var fields = Map.of("metadata.name", node.name());
    return !(term.matchExpressions().isEmpty() && term.matchFields().isEmpty())
        && areMet(term.matchExpressions(), node.metadata().labels())
        && areMet(term.matchFields(), fields);
  }

  private static boolean areMet(List<NodeSelectorRequirement> expressions, Map<String, String> values) {
    return expressions.stream().allMatch(expression -> holds(expression, values));
  }

  private static boolean holds(NodeSelectorRequirement expression, Map<String, String> values) {
    var value = values.get(expression.key());
    var listed = expression.values();
    return switch (expression.operator()) {
      case IN -> value != null && listed.contains(value);
      case NOT_IN -> value == null || !listed.contains(value);
      case EXISTS -> value != null;
      case DOES_NOT_EXIST -> value == null;
      case GT -> value != null && compare(value, listed) > 0;
      case LT -> value != null && compare(value, listed) < 0;
      case UNSET, UNRECOGNIZED -> false;
    };
  }

  /** Zero, which is neither more nor less, for what is no number. */
  private static int compare(String value, List<String> bounds) {
    try {
      return bounds.isEmpty() ? 0 : Long.compare(Long.parseLong(value), Long.parseLong(bounds.getFirst()));
    } catch (NumberFormatException nonsense) {
      return 0;
    }
  }
}
