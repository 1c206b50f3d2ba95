package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.Taints;
import dev.keelson.orchestrator.scheduler.snapshot.node.Taint;
import dev.keelson.orchestrator.scheduler.snapshot.node.Toleration;
import dev.keelson.orchestrator.selector.NodeSelector;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.TolerationOperator;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which node can take volumes.
 *
 * @param source the node that has them now, or empty
 * @param bytes the disk space that they need
 * @param pods see {@link ClaimGroup#pods}
 * @param fit empty for a restore, for which {@link RestoreFit} decides
 */
record TargetPlan(String source, long bytes, List<Pod> pods, Optional<PodFit> fit) {
  /** Ignored, because these taints remain briefly on a node that has become Ready. */
  private static final Set<String> READINESS_TAINTS = Set.of(Taints.NOT_READY, Taints.UNREACHABLE);

  /** Returns the target. If {@code wanted} is empty, picks the node with the most free space, except the source. */
  String choose(List<Node> nodes, String wanted) throws IOException {
    var candidates = nodes.stream()
        .filter(node -> wanted.isEmpty() ? !node.name().equals(source) : node.name().equals(wanted))
        .sorted(Comparator.comparingLong((Node node) -> Agents.isUp(node) ? LocalStorage.freeBytes(node) : -1)
            .reversed())
        .toList();
    if (candidates.isEmpty()) {
      throw new IOException(wanted.isEmpty() ? "there is no other node for the volume; join one first"
          : "node " + wanted + " does not exist; choose one from \"kubectl get nodes\"");
    }
    return candidates.stream().filter(node -> obstacle(node).isEmpty()).findFirst().orElseThrow(() -> new IOException(
        (wanted.isEmpty() ? "no node can take the volume: " : "") + obstacle(candidates.getFirst()).orElseThrow()))
        .name();
  }

  /** Chooses the target of a move, which the source must be able to connect to. */
  String chooseReachable(List<Node> nodes, String wanted) throws IOException {
    var router = nodes.stream().filter(node -> node.name().equals(source)).findAny().flatMap(NodeIps::router);
    var hidden = nodes.stream().filter(node -> NodeIps.isBehindNat(node) && !NodeIps.router(node).equals(router))
        .map(Node::name).toList();
    var reachable = nodes.stream().filter(node -> !hidden.contains(node.name())).toList();
    if (wanted.isEmpty() ? !hidden.isEmpty() && reachable.size() <= 1 : hidden.contains(wanted)) {
      throw new IOException((wanted.isEmpty() ? "every other node" : "node " + wanted) + " is behind NAT, where node "
          + source + " cannot connect to it; back the volume up, and restore it there");
    }
    return choose(reachable, wanted);
  }

  Optional<String> obstacle(Node node) {
    var name = "node " + node.name();
    if (!Agents.isUp(node)) {
      return Optional.of(name + " is not Ready; start it, or choose another node");
    }
    if (!Agents.isVerifiable(node)) {
      return Optional.of(Agents.noCertificateError(node.name()));
    }
    if (LocalStorage.freeBytes(node) < bytes) {
      return Optional.of("%s has room for %d MiB, but the data needs %d MiB; free disk space, or choose another node"
          .formatted(name, LocalStorage.freeBytes(node) >> 20, Math.ceilDiv(bytes, 1 << 20)));
    }
    if (node.name().equals(source)) {
      return Optional.empty();
    }
    if (node.spec().unschedulable()) {
      return Optional.of(name + " is cordoned; uncordon it, or choose another node");
    }
    return pods.stream().flatMap(pod -> conflict(pod.spec(), node).stream().map(cause -> "pod " + ObjectKey.of(pod)
        + " cannot run on " + name + " because of " + cause + "; change that, or choose another node")).findFirst()
        .or(() -> fit.flatMap(each -> each.obstacle(node.name())));
  }

  private static Optional<String> conflict(PodSpec pod, Node node) {
    if (!pod.nodeName().isEmpty() && !pod.nodeName().equals(node.name())) {
      return Optional.of("the nodeName in its template");
    }
    if (!node.metadata().labels().entrySet().containsAll(pod.nodeSelector().entrySet())) {
      return Optional.of("its nodeSelector");
    }
    var required = pod.affinity().nodeAffinity().requiredDuringSchedulingIgnoredDuringExecution();
    if (required.isPresent() && !NodeSelector.matches(required, node)) {
      return Optional.of("its node affinity");
    }
    var tolerations = pod.tolerations().stream().map(each ->
        new Toleration(each.key(), each.operator() == TolerationOperator.EXISTS, each.value(), each.effect())).toList();
    return node.spec().taints().stream().filter(taint -> !READINESS_TAINTS.contains(taint.key()))
        .map(taint -> new Taint(taint.key(), taint.value(), taint.effect()))
        .filter(taint -> !taint.isPreference() && !taint.isToleratedBy(tolerations))
        .findFirst().map(taint -> "the taint " + taint.key());
  }
}
