package dev.keelson.agent.admission;

import dev.keelson.agent.node.Pressure;
import dev.keelson.orchestrator.pod.QosClass;
import dev.keelson.orchestrator.selector.NodeSelector;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks whether a node can run a pod that was assigned to it. The scheduler has checked that too, but possibly with an
 * outdated state of the node, and some pods bypass the scheduler.
 */
public final class AdmissionChecks {
  private AdmissionChecks() {}

  /** Why a pod is rejected. Its phase becomes Failed, with this reason and message. */
  public record Refusal(String reason, String message) {}

  /**
   * Returns why the pod is rejected; empty if it is admitted.
   *
   * @param running the node's other pods that have not terminated
   * @param pressures the node's current pressure conditions
   */
  public static Optional<Refusal> refusal(Node node, Collection<Pod> running, Pod pod, Set<Pressure> pressures) {
    if (PodPriority.isCritical(pod)) {
      return checkAffinity(node, pod).or(() -> checkPorts(running, pod)).or(() -> checkPreemption(node, running, pod))
          .or(() -> checkResources(node, running, pod));
    }
    return checkPressure(pod, pressures)
        .or(() -> checkResources(node, running, pod))
        .or(() -> checkAffinity(node, pod))
        .or(() -> checkPorts(running, pod));
  }

  private static Optional<Refusal> checkPressure(Pod pod, Set<Pressure> pressures) {
    boolean onlyMemory = pressures.equals(Set.of(Pressure.MEMORY));
    if (pressures.isEmpty()
        || (onlyMemory && (QosClass.of(pod.spec()) != QosClass.BEST_EFFORT || toleratesMemoryPressure(pod)))) {
      return Optional.empty();
    }
    var conditions = pressures.stream().sorted().map(Pressure::condition).toList();
    return Optional.of(new Refusal("Evicted",
        "The node had condition: [" + String.join(" ", conditions) + "]. "));
  }

  private static boolean toleratesMemoryPressure(Pod pod) {
    for (var toleration : pod.spec().tolerations()) {
      var key = toleration.key();
      var effect = toleration.effect();
      if ((key.isEmpty() || key.equals("node.kubernetes.io/memory-pressure"))
          && (effect == TaintEffect.UNSET || effect == TaintEffect.NO_SCHEDULE)) {
        return true;
      }
    }
    return false;
  }

  private static Optional<Refusal> checkResources(Node node, Collection<Pod> running, Pod pod) {
    return ResourceFit.shortages(node, running, pod).stream().findFirst()
        .map(first -> new Refusal("OutOf" + first.resource(), first.message()));
  }

  /** Rejects a critical pod for which {@link Preemption} cannot make room. */
  private static Optional<Refusal> checkPreemption(Node node, Collection<Pod> running, Pod pod) {
    var missing = Preemption.unobtainable(node, running, pod).entrySet().stream()
        .map(each -> "(res: " + each.getKey() + ", q: " + each.getValue() + "), ").collect(Collectors.joining());
    return missing.isEmpty() ? Optional.empty() : Optional.of(new Refusal("UnexpectedAdmissionError",
        "Unexpected error while attempting to recover from admission failure: preemption: error finding a set of pods"
            + " to preempt: no set of running pods found to reclaim resources: [" + missing + "]"));
  }

  private static Optional<Refusal> checkAffinity(Node node, Pod pod) {
    return NodeSelector.matchesPod(pod.spec(), node) ? Optional.empty()
        : predicateFailed("NodeAffinity", "node(s) didn't match Pod's node affinity/selector");
  }

  private static Optional<Refusal> checkPorts(Collection<Pod> running, Pod pod) {
    var wanted = HostPort.of(pod);
    boolean taken = !wanted.isEmpty() && running.stream().map(HostPort::of).flatMap(List::stream)
        .anyMatch(port -> wanted.stream().anyMatch(port::conflictsWith));
    return taken ? predicateFailed("NodePorts", "node(s) didn't have free ports for the requested pod ports")
        : Optional.empty();
  }

  private static Optional<Refusal> predicateFailed(String predicate, String why) {
    return Optional.of(new Refusal(predicate, "Predicate " + predicate + " failed: " + why));
  }
}
