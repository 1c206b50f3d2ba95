package dev.keelson.agent.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.node.Pressure;
import dev.keelson.orchestrator.pod.QosClass;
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
   * Why the pod is rejected; empty if it is admitted.
   *
   * @param node the Node object
   * @param running the node's other pods that have not terminated
   * @param pressures the node's current pressure conditions
   */
  public static Optional<Refusal> refusal(
      ObjectNode node, Collection<ObjectNode> running, ObjectNode pod, Set<Pressure> pressures) {
    if (PodPriority.isCritical(pod)) {
      return affinity(node, pod).or(() -> ports(running, pod)).or(() -> noVictims(node, running, pod))
          .or(() -> shortage(node, running, pod));
    }
    return pressure(pod, pressures)
        .or(() -> shortage(node, running, pod))
        .or(() -> affinity(node, pod))
        .or(() -> ports(running, pod));
  }

  private static Optional<Refusal> pressure(ObjectNode pod, Set<Pressure> pressures) {
    boolean onlyMemory = pressures.equals(Set.of(Pressure.MEMORY));
    if (pressures.isEmpty()
        || (onlyMemory && (QosClass.of(pod.path("spec")) != QosClass.BEST_EFFORT || toleratesMemoryPressure(pod)))) {
      return Optional.empty();
    }
    var conditions = pressures.stream().sorted().map(Pressure::condition).toList();
    return Optional.of(new Refusal("Evicted",
        "The node had condition: [" + String.join(" ", conditions) + "]. "));
  }

  private static boolean toleratesMemoryPressure(ObjectNode pod) {
    for (var toleration : pod.path("spec").path("tolerations")) {
      var key = toleration.path("key").asText();
      var effect = toleration.path("effect").asText();
      if ((key.isEmpty() || key.equals("node.kubernetes.io/memory-pressure"))
          && (effect.isEmpty() || effect.equals("NoSchedule"))) {
        return true;
      }
    }
    return false;
  }

  private static Optional<Refusal> shortage(ObjectNode node, Collection<ObjectNode> running, ObjectNode pod) {
    return Demand.shortages(node, running, pod).stream().findFirst()
        .map(first -> new Refusal("OutOf" + first.resource(), first.message()));
  }

  /** A critical pod for which {@link Preemption} cannot make room. */
  private static Optional<Refusal> noVictims(ObjectNode node, Collection<ObjectNode> running, ObjectNode pod) {
    var missing = Preemption.unobtainable(node, running, pod).entrySet().stream()
        .map(each -> "(res: " + each.getKey() + ", q: " + each.getValue() + "), ").collect(Collectors.joining());
    return missing.isEmpty() ? Optional.empty() : Optional.of(new Refusal("UnexpectedAdmissionError",
        "Unexpected error while attempting to recover from admission failure: preemption: error finding a set of pods"
            + " to preempt: no set of running pods found to reclaim resources: [" + missing + "]"));
  }

  private static Optional<Refusal> affinity(ObjectNode node, ObjectNode pod) {
    return NodeMatch.matches(node, pod) ? Optional.empty()
        : failed("NodeAffinity", "node(s) didn't match Pod's node affinity/selector");
  }

  private static Optional<Refusal> ports(Collection<ObjectNode> running, ObjectNode pod) {
    var wanted = HostPort.of(pod);
    boolean taken = !wanted.isEmpty() && running.stream().map(HostPort::of).flatMap(List::stream)
        .anyMatch(port -> wanted.stream().anyMatch(port::conflictsWith));
    return taken ? failed("NodePorts", "node(s) didn't have free ports for the requested pod ports") : Optional.empty();
  }

  private static Optional<Refusal> failed(String predicate, String why) {
    return Optional.of(new Refusal(predicate, "Predicate " + predicate + " failed: " + why));
  }
}
