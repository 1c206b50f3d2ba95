package dev.keelson.orchestrator.scheduler.snapshot;

import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The nodes and their pods as the scheduler assumes them: the observed state, and its own decisions that are not
 * visible yet. An assumed pod counts on its node until the binding is observed or has failed.
 *
 * <p>Only the worker "scheduler" uses an instance, or the thread of one request for an explanation.
 */
public final class ClusterState {
  private final Map<String, NodeInfo> nodes = new LinkedHashMap<>();

  /** The bound and assumed pods by UID, including those on unknown nodes. */
  private final Map<String, PodInfo> pods = new HashMap<>();

  /** The pods on unknown nodes, by node and UID. */
  private final Map<String, Map<String, PodInfo>> orphans = new HashMap<>();
  /** The UIDs of the assumed pods, all of which are in {@code pods}. */
  private final Set<String> assumed = new HashSet<>();

  private final Nominations nominations = new Nominations();
  private final Interner<Map<String, String>> labels = new Interner<>();
  private final Interner<PodConstraints> constraints = new Interner<>();

  /** Each node's index in {@code rows}; null after nodes were added, removed or moved to another zone. */
  private @Nullable Map<String, Integer> ordinals;
  private List<NodeInfo> rows = new ArrayList<>();
  private int affinityPodCount;

  /** Adds or updates a node, and returns its previous version. */
  public Optional<NodeFacts> put(NodeFacts node) {
    var before = nodes.get(node.name());
    if (before == null) {
      replace(adopt(NodeInfo.empty(node)));
      ordinals = null;
      return Optional.empty();
    }
    if (!before.facts().zone().equals(node.zone())) {
      ordinals = null;
    }
    replace(before.with(node));
    return Optional.of(before.facts());
  }

  /** Adds the pods that were received before their node. */
  private NodeInfo adopt(NodeInfo node) {
    var row = node;
    for (var pod : orphans.getOrDefault(node.name(), Map.of()).values()) {
      row = row.plus(pod);
    }
    orphans.remove(node.name());
    affinityPodCount += row.affinityPods().size();
    return row;
  }

  public void removeNode(String name) {
    var removed = nodes.remove(name);
    if (removed != null) {
      removed.pods().forEach(pod -> updateNodePods(name, pod, true));
      affinityPodCount -= removed.affinityPods().size();
      ordinals = null;
    }
  }

  /** Adds or updates a bound pod, and returns its previous or assumed version. */
  public Optional<PodInfo> put(PodInfo pod) {
    assumed.remove(pod.uid());
    nominations.remove(pod.uid());
    var id = pod.id();
    var shared = new PodInfo(new PodId(id.namespace(), id.name(), id.uid(), labels.of(id.labels()), id.owner()),
        pod.demand(), constraints.of(pod.constraints()), pod.placement());
    var refreshed = Optional.ofNullable(nodes.get(shared.placement().node())).filter(_ -> holds(shared.uid()))
        .flatMap(row -> row.withUpdatedPod(shared));
    if (refreshed.isPresent()) {
      replace(refreshed.get());
      return Optional.ofNullable(pods.put(shared.uid(), shared));
    }
    var before = detach(pod.uid());
    pods.put(shared.uid(), shared);
    updateNodePods(shared.placement().node(), shared, true);
    return before;
  }

  public Optional<PodInfo> removePod(String uid) {
    assumed.remove(uid);
    nominations.remove(uid);
    return detach(uid);
  }

  /** Counts a pod on a node before its binding is observed. */
  public void assume(PodInfo pod, String node) {
    put(pod.on(node));
    assumed.add(pod.uid());
  }

  /** Removes an assumed pod. Does nothing if its binding has been observed. */
  public void forget(String uid) {
    if (assumed.remove(uid)) {
      detach(uid);
    }
  }

  public boolean isAssumed(String uid) {
    return assumed.contains(uid);
  }

  public boolean holds(String uid) {
    return pods.containsKey(uid);
  }

  /** Reserves a node for a pod that waits until others are evicted; replaces its previous nomination. */
  public void nominate(PodInfo pod, String node) {
    nominations.put(pod, node);
  }

  public void withdrawNomination(String uid) {
    nominations.remove(uid);
  }

  public Optional<String> nominatedNode(String uid) {
    return nominations.node(uid);
  }

  /** Takes a snapshot, which copies only an array of references. */
  public Snapshot snapshot(ClusterObjects clusterObjects) {
    var indexes = ordinals;
    if (indexes == null) {
      indexes = rebuildOrder();
    }
    return new Snapshot(List.copyOf(rows), indexes, nominations.byNode(), affinityPodCount, clusterObjects);
  }

  private Map<String, Integer> rebuildOrder() {
    var order = NodeOrder.of(nodes.values().stream().map(NodeInfo::facts).toList());
    var indexes = new HashMap<String, Integer>();
    rows = new ArrayList<>(order.size());
    for (var name : order) {
      indexes.put(name, rows.size());
      rows.add(nodes.get(name));
    }
    var fixed = Collections.unmodifiableMap(indexes);
    ordinals = fixed;
    return fixed;
  }

  private Optional<PodInfo> detach(String uid) {
    var before = pods.remove(uid);
    if (before != null) {
      updateNodePods(before.placement().node(), before, false);
    }
    return Optional.ofNullable(before);
  }

  private void updateNodePods(String name, PodInfo pod, boolean add) {
    var row = nodes.get(name);
    if (row != null) {
      var next = add ? row.plus(pod) : row.minus(pod);
      affinityPodCount += next.affinityPods().size() - row.affinityPods().size();
      replace(next);
    } else if (add) {
      orphans.computeIfAbsent(name, _ -> new HashMap<>()).put(pod.uid(), pod);
    } else {
      orphans.computeIfPresent(name, (_, others) -> {
        others.remove(pod.uid());
        return others.isEmpty() ? null : others;
      });
    }
  }

  private void replace(NodeInfo row) {
    nodes.put(row.name(), row);
    var indexes = ordinals;
    var index = indexes == null ? null : indexes.get(row.name());
    if (index != null) {
      rows.set(index, row);
    }
  }
}
