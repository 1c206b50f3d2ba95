package dev.keelson.orchestrator.admission.plugin.node;

import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Restricts a node's writes to its own Node: it may not change taints, owners or protected labels. */
final class NodeObjects {
  private static final String RESTRICTED = "node-restriction.kubernetes.io";
  /** Labels that a node agent sets (k8s.io/kubelet's well-known labels). */
  private static final Set<String> KUBELET_LABELS = Set.of(
      "kubernetes.io/hostname", "kubernetes.io/os", "kubernetes.io/arch",
      "beta.kubernetes.io/os", "beta.kubernetes.io/arch", "beta.kubernetes.io/instance-type",
      "node.kubernetes.io/instance-type", "topology.kubernetes.io/zone", "topology.kubernetes.io/region",
      "failure-domain.beta.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/region",
      "failure-domain.kubernetes.io/zone", "failure-domain.kubernetes.io/region");
  private static final Set<String> KUBELET_DOMAINS = Set.of("kubelet.kubernetes.io", "node.kubernetes.io");

  private NodeObjects() {}

  static void check(Review review, String node) {
    var name = review.subject().name();
    if (!name.equals(node)) {
      throw review.forbidden("node \"" + node + "\" is not allowed to modify node \"" + name + "\"");
    }
    if (review.operation() == Operation.CREATE) {
      checkNew(review, node);
    }
    if (review.operation() == Operation.UPDATE) {
      checkChanged(review, node);
    }
  }

  private static void checkNew(Review review, String node) {
    var object = review.object(Node.TYPE).orElseThrow();
    var labels = forbiddenChanges(object.metadata().labels(), Map.of());
    if (!labels.isEmpty()) {
      throw review.forbidden("node \"" + node + "\" is not allowed to set the following labels: "
          + String.join(", ", labels));
    }
  }

  private static void checkChanged(Review review, String node) {
    var object = review.object(Node.TYPE).orElseThrow();
    var old = review.old(Node.TYPE).orElseThrow();
    if (!object.spec().taints().equals(old.spec().taints())) {
      throw review.forbidden("node \"" + node + "\" is not allowed to modify taints");
    }
    // With an owner that does not exist, a node could have the garbage collector delete it.
    if (!object.metadata().ownerReferences().equals(old.metadata().ownerReferences())) {
      throw review.forbidden("node \"" + node + "\" is not allowed to modify ownerReferences");
    }
    var labels = forbiddenChanges(object.metadata().labels(), old.metadata().labels());
    if (!labels.isEmpty()) {
      throw review.forbidden("is not allowed to modify labels: " + String.join(", ", labels));
    }
  }

  private static Set<String> forbiddenChanges(Map<String, String> labels, Map<String, String> old) {
    var changed = new TreeSet<>(labels.keySet());
    changed.addAll(old.keySet());
    changed.removeIf(label -> Objects.equals(labels.get(label), old.get(label)) || !isForbidden(label));
    return changed;
  }

  private static boolean isForbidden(String label) {
    int slash = label.indexOf('/');
    var domain = slash < 0 ? "" : label.substring(0, slash);
    if (isWithin(domain, RESTRICTED)) {
      return true;
    }
    boolean kubernetes = isWithin(domain, "kubernetes.io") || isWithin(domain, "k8s.io");
    return kubernetes && !KUBELET_LABELS.contains(label) && KUBELET_DOMAINS.stream()
        .noneMatch(own -> isWithin(domain, own));
  }

  private static boolean isWithin(String domain, String parent) {
    return domain.equals(parent) || domain.endsWith("." + parent);
  }
}
