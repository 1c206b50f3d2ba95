package dev.keelson.agent.admission;

import dev.keelson.agent.node.ReportedResources;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares the requests of pods with a node's allocatable resources. CPU is counted in millicores. */
final class ResourceFit {
  private static final Quantity ONE = Quantity.parse("1");

  private ResourceFit() {}

  /** A resource of which a pod requests more than is left. */
  record Shortage(String resource, long requested, long used, long capacity, long missing) {
    String message() {
      return "Node didn't have enough resource: " + resource + ", requested: " + requested + ", used: " + used
          + ", capacity: " + capacity;
    }
  }

  /** Returns the requests of a pod, including 1 of the resource "pods". */
  static Map<String, Long> requestsOf(Pod pod) {
    var amounts = new HashMap<String, Long>();
    requests(pod).forEach((name, amount) -> amounts.put(name, toLong(name, amount)));
    return amounts;
  }

  /** Returns how much must be freed for the pod, by resource. */
  static Map<String, Long> missing(Node node, Collection<Pod> running, Pod pod) {
    var missing = new TreeMap<String, Long>();
    shortages(node, running, pod).forEach(shortage -> missing.put(shortage.resource(), shortage.missing()));
    return missing;
  }

  /** Returns the resources that the node lacks for the pod, sorted by name. */
  static List<Shortage> shortages(Node node, Collection<Pod> running, Pod pod) {
    var allocatable = node.status().allocatable().texts();
    var used = new HashMap<String, Quantity>();
    running.forEach(each -> requests(each).forEach((name, amount) -> used.merge(name, amount, Quantity::plus)));
    var requested = requests(pod);
    // An extended resource that the node does not list belongs to the cluster, and a scheduler extender counts it.
    requested.keySet().removeIf(name -> ReportedResources.isExtended(name) && !allocatable.containsKey(name));
    // A pod that asks for none of a resource fits, also after the capacity was lowered below what is in use.
    requested.values().removeIf(amount -> amount.compareTo(Quantity.ZERO) == 0);
    var shortages = new ArrayList<Shortage>();
    requested.forEach((name, amount) -> {
      var capacity = quantity(allocatable.getOrDefault(name, "0"));
      var taken = used.getOrDefault(name, Quantity.ZERO);
      if (taken.plus(amount).compareTo(capacity) > 0) {
        shortages.add(new Shortage(name, toLong(name, amount), toLong(name, taken), toLong(name, capacity),
            toLong(name, taken.plus(amount).minus(capacity))));
      }
    });
    return shortages;
  }

  private static Map<String, Quantity> requests(Pod pod) {
    var requests = new TreeMap<>(PodAmounts.requests(pod.spec()).byName());
    if (PodClaims.hasClaims(pod)) {
      requests.keySet().removeIf(name -> PodClaims.providesResource(pod, name));
    }
    requests.put("pods", ONE);
    return requests;
  }

  private static Quantity quantity(String text) {
    try {
      return Quantity.parse(text);
    } catch (InvalidValue _) {
      return Quantity.ZERO;
    }
  }

  private static long toLong(String resource, Quantity amount) {
    return resource.equals("cpu") ? amount.milliValue() : amount.value();
  }
}
