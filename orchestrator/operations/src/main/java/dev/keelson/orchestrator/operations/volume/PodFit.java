package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.scheduler.place.Feasibility;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.profile.SchedulerConfiguration;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterState;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodsOnly;
import dev.keelson.orchestrator.scheduler.snapshot.read.NodeReader;
import dev.keelson.orchestrator.scheduler.snapshot.read.PodReader;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Asks the scheduler's filters whether the pods of a move or restore would fit among the others on a node. The data
 * would otherwise arrive where its pods stay Pending. Only the command's thread uses an instance.
 */
final class PodFit {
  /** The filters that depend on other pods. {@link TargetPlan} checks the node's own properties. */
  private static final Set<String> FILTERS =
      Set.of("NodeResourcesFit", "NodePorts", "InterPodAffinity", "PodTopologySpread");

  private final List<Filter> filters = SchedulerConfiguration.defaults().profiles().firstEntry().getValue().filters()
      .stream().filter(filter -> FILTERS.contains(filter.name())).toList();
  private final ClusterState state = new ClusterState();
  private final List<Pod> moving;
  private final List<Pod> staying;
  private final PodsOnly cluster;

  /** Pods that are Pending or terminating lose nothing by the move, and do not count. */
  PodFit(List<Node> nodes, List<Pod> pods, Set<String> movingUids, List<Namespace> namespaces) {
    this(nodes, pods.stream().filter(pod -> isPlaced(pod) && movingUids.contains(pod.uid())).toList(),
        pods.stream().filter(pod -> !movingUids.contains(pod.uid())).toList(), namespaces);
  }

  private PodFit(List<Node> nodes, List<Pod> moving, List<Pod> others, List<Namespace> namespaces) {
    this.moving = moving;
    this.staying = others.stream().filter(PodFit::isPlaced).toList();
    var labels = new HashMap<String, Map<String, String>>();
    namespaces.forEach(namespace -> labels.put(namespace.name(), Map.copyOf(namespace.metadata().labels())));
    cluster = new PodsOnly() {
      @Override
      public Map<String, String> namespaceLabels(String namespace) {
        return labels.getOrDefault(namespace, Map.of());
      }
    };
    nodes.forEach(node -> state.put(NodeReader.read(node)));
    staying.forEach(pod -> state.put(PodReader.read(pod)));
  }

  private static boolean isPlaced(Pod pod) {
    return !pod.spec().nodeName().isEmpty() && !pod.isDeleting() && !PodPhases.isTerminal(pod);
  }

  static PodFit read(RestClient client, List<Node> nodes, List<Pod> moving) {
    return moving.isEmpty() ? new PodFit(nodes, List.of(), Set.of(), List.of())
        : new PodFit(nodes, allPods(client), uids(moving), client.list(Namespace.TYPE, Selection.ALL));
  }

  /** Also counts Pending pods, such as those of a lost node, and terminating pods that have no successor yet. */
  static PodFit readWithStopped(RestClient client, List<Node> nodes, List<Pod> moving) {
    var uids = uids(moving);
    var successors = moving.stream().filter(pod -> !pod.isDeleting()).toList();
    return new PodFit(nodes, successors.isEmpty() ? moving : successors,
        allPods(client).stream().filter(pod -> !uids.contains(pod.uid())).toList(),
        client.list(Namespace.TYPE, Selection.ALL));
  }

  private static List<Pod> allPods(RestClient client) {
    return client.list(Pod.TYPE, Selection.ALL, pod -> pod.editMetadata().removeManagedFields().removeAnnotations());
  }

  private static Set<String> uids(List<Pod> pods) {
    return pods.stream().map(Pod::uid).collect(Collectors.toSet());
  }

  Optional<String> obstacle(String node) {
    return placementError(node).filter(_ -> !fitsByPreemption(node));
  }

  private boolean fitsByPreemption(String node) {
    int priority = moving.stream().map(pod -> PodReader.read(pod).placement())
        .mapToInt(pod -> pod.preempts() ? pod.priority() : Integer.MIN_VALUE).min().orElseThrow();
    var victims = staying.stream().filter(pod -> pod.spec().nodeName().equals(node)).map(PodReader::read)
        .filter(pod -> pod.placement().priority() < priority).toList();
    victims.forEach(pod -> state.removePod(pod.uid()));
    boolean fits = placementError(node).isEmpty();
    victims.forEach(state::put);
    return fits;
  }

  /** Returns why a pod does not fit. Tries the pods in any order, because one may need another on the node. */
  private Optional<String> placementError(String node) {
    var left = new ArrayList<>(moving.stream().map(PodReader::read).toList());
    for (int round = 0; round < moving.size(); round++) {
      left.stream().filter(pod -> objection(pod, node).isEmpty()).findFirst().ifPresent(pod -> {
        state.assume(pod, node);
        left.remove(pod);
      });
    }
    var obstacle = left.stream().findFirst().flatMap(pod -> objection(pod, node).map(cause -> "pod " + pod.id().path()
        + " would not be scheduled on node " + node + " (" + cause + "); make room there, scale its workload down, or"
        + " choose another node"));
    moving.forEach(pod -> state.forget(pod.uid()));
    return obstacle;
  }

  private Optional<String> objection(PodInfo pod, String node) {
    var snapshot = state.snapshot(cluster);
    return Feasibility.of(filters, pod, snapshot).rejection(snapshot.node(node).orElseThrow())
        .map(rejection -> String.join(", ", rejection.objection().reasons()));
  }
}
