package dev.keelson.agent.eviction;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.cgroup.Amounts;
import dev.keelson.agent.cgroup.QosClass;
import dev.keelson.agent.node.Pressure;
import dev.keelson.agent.node.ReportedResources;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks whether a node can run a pod that was assigned to it. The scheduler has checked that too, but possibly with an
 * outdated state of the node, and some pods bypass the scheduler.
 */
public final class Admission {
  private Admission() {}

  /** Why a pod is not taken: it ends as Failed with both. */
  public record Refusal(String reason, String message) {}

  /**
   * Looks at one pod.
   *
   * @param node as the API has it
   * @param running the other pods that are here and have not ended
   * @param pressures what the node is short of now
   */
  public static Optional<Refusal> refusal(
      ObjectNode node, Collection<ObjectNode> running, ObjectNode pod, Set<Pressure> pressures) {
    return pressure(pod, pressures)
        .or(() -> shortage(node.path("status").path("allocatable"), running, pod))
        .or(() -> affinity(node, pod))
        .or(() -> ports(running, pod));
  }

  /** Pods that the cluster cannot do without come in any case. */
  private static Optional<Refusal> pressure(ObjectNode pod, Set<Pressure> pressures) {
    boolean onlyMemory = pressures.equals(Set.of(Pressure.MEMORY));
    if (pressures.isEmpty() || Importance.isCritical(pod)
        || (onlyMemory && (QosClass.of(pod) != QosClass.BEST_EFFORT || toleratesMemoryPressure(pod)))) {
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

  private static Optional<Refusal> shortage(JsonNode allocatable, Collection<ObjectNode> running, ObjectNode pod) {
    var used = new HashMap<String, Quantity>(Map.of("pods", count(running.size())));
    for (var each : running) {
      Amounts.podRequests(each).forEach((name, amount) -> used.merge(name, amount, Quantity::plus));
    }
    var requested = new TreeMap<>(Amounts.podRequests(pod));
    requested.put("pods", count(1));
    // An extended resource that the node does not list belongs to the cluster, and a scheduler extender counts it.
    requested.keySet().removeIf(name -> ReportedResources.isExtended(name) && !allocatable.has(name));
    // A pod that asks for none of a resource fits, also after the capacity was lowered below what is in use.
    requested.values().removeIf(amount -> amount.compareTo(Quantity.ZERO) == 0);
    for (var request : requested.entrySet()) {
      var name = request.getKey();
      var has = quantity(allocatable.path(name).asText("0"));
      var taken = used.getOrDefault(name, Quantity.ZERO);
      if (taken.plus(request.getValue()).compareTo(has) > 0) {
        return Optional.of(new Refusal("OutOf" + name, "Node didn't have enough resource: " + name
            + ", requested: " + number(name, request.getValue()) + ", used: " + number(name, taken) + ", capacity: "
            + number(name, has)));
      }
    }
    return Optional.empty();
  }

  private static Quantity count(int number) {
    return Quantity.parse(Integer.toString(number));
  }

  private static Quantity quantity(String text) {
    try {
      return Quantity.parse(text);
    } catch (InvalidValue _) {
      return Quantity.ZERO;
    }
  }

  /** Processors are counted in thousandths. */
  private static long number(String resource, Quantity amount) {
    return resource.equals("cpu") ? amount.milliValue() : amount.value();
  }

  private static Optional<Refusal> affinity(ObjectNode node, ObjectNode pod) {
    return NodeMatch.matches(node, pod) ? Optional.empty()
        : failed("NodeAffinity", "node(s) didn't match Pod's node affinity/selector");
  }

  private static Optional<Refusal> ports(Collection<ObjectNode> running, ObjectNode pod) {
    var wanted = HostPort.of(pod);
    boolean taken = !wanted.isEmpty() && running.stream().map(HostPort::of).flatMap(List::stream)
        .anyMatch(port -> wanted.stream().anyMatch(port::meets));
    return taken ? failed("NodePorts", "node(s) didn't have free ports for the requested pod ports") : Optional.empty();
  }

  private static Optional<Refusal> failed(String predicate, String why) {
    return Optional.of(new Refusal(predicate, "Predicate " + predicate + " failed: " + why));
  }
}
