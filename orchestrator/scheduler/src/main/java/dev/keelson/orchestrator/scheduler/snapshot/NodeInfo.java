package dev.keelson.orchestrator.scheduler.snapshot;

import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.scheduler.snapshot.node.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A node with its pods and the sums of their requests. Immutable; adding or removing a pod creates a new one.
 *
 * @param requested the sum of the pods' requests
 * @param scoring the same sum for scoring, with defaults for missing requests
 * @param affinityPods the pods with pod affinity or anti-affinity terms
 * @param tallies a cache of selector matches among these pods
 */
public record NodeInfo(NodeFacts facts, List<PodInfo> pods, Resources requested, Resources scoring,
    List<HostPort> ports, List<PodInfo> affinityPods, MatchCountCache tallies) {
  public static NodeInfo empty(NodeFacts facts) {
    return new NodeInfo(facts, List.of(), Resources.NONE, Resources.NONE, List.of(), List.of(), new MatchCountCache());
  }

  public String name() {
    return facts.name();
  }

  NodeInfo with(NodeFacts newFacts) {
    return new NodeInfo(newFacts, pods, requested, scoring, ports, affinityPods, tallies);
  }

  public NodeInfo plus(PodInfo pod) {
    var demand = pod.demand();
    return new NodeInfo(facts, plus(pods, pod), requested.plus(demand.requests()), scoring.plus(demand.scoring()),
        demand.ports().isEmpty() ? ports : plusAll(ports, demand.ports()),
        pod.constraints().pods().hasNoTerms() ? affinityPods : plus(affinityPods, pod), new MatchCountCache());
  }

  /** Returns the node without the pod of this UID. */
  public NodeInfo minus(PodInfo pod) {
    var index = indexOf(pod);
    if (index < 0) {
      return this;
    }
    // The demand that was added for it, which may differ from that of the argument.
    var demand = pods.get(index).demand();
    Predicate<PodInfo> stays = other -> !other.uid().equals(pod.uid());
    return new NodeInfo(facts, pods.stream().filter(stays).toList(), requested.minus(demand.requests()),
        scoring.minus(demand.scoring()), demand.ports().isEmpty() ? ports : without(ports, demand.ports()),
        affinityPods.stream().filter(stays).toList(), new MatchCountCache());
  }

  /**
   * Replaces a pod with a newer version, as a fast path for confirmed bindings and most status updates. Empty if a sum
   * or a cached count could change.
   */
  Optional<NodeInfo> withUpdatedPod(PodInfo pod) {
    var index = indexOf(pod);
    if (index < 0) {
      return Optional.empty();
    }
    var before = pods.get(index);
    if (!before.id().equals(pod.id()) || before.placement().deleting() != pod.placement().deleting()
        || !before.demand().equals(pod.demand())
        || !before.constraints().pods().hasNoTerms() || !pod.constraints().pods().hasNoTerms()) {
      return Optional.empty();
    }
    var updated = new ArrayList<>(pods);
    updated.set(index, pod);
    return Optional.of(new NodeInfo(facts, List.copyOf(updated), requested, scoring, ports, affinityPods, tallies));
  }

  private int indexOf(PodInfo pod) {
    for (var i = 0; i < pods.size(); i++) {
      if (pods.get(i).uid().equals(pod.uid())) {
        return i;
      }
    }
    return -1;
  }

  private static <T> List<T> plus(List<T> list, T item) {
    return plusAll(list, List.of(item));
  }

  private static <T> List<T> plusAll(List<T> list, List<T> items) {
    var longer = new ArrayList<T>(list.size() + items.size());
    longer.addAll(list);
    longer.addAll(items);
    return List.copyOf(longer);
  }

  /** Removes one occurrence of each port. */
  private static List<HostPort> without(List<HostPort> ports, List<HostPort> removed) {
    var rest = new ArrayList<>(ports);
    removed.forEach(rest::remove);
    return List.copyOf(rest);
  }
}
