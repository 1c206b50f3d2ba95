package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Chooses the node for a new copy of a replicated volume.
 *
 * @param volumes all volumes of the cluster
 * @param promised for each node, the bytes of the copies that it has yet to create
 * @param group the claim's pods, which must be able to run there, and their other volumes
 */
record ReplicaNodes(List<Node> nodes, List<PersistentVolume> volumes, Map<String, Long> promised, ClaimGroup group,
    long bytes) {
  static ReplicaNodes read(RestClient client, ObjectKey claim, long bytes) {
    var volumes = client.list(PersistentVolume.TYPE, Selection.ALL);
    var promised = new HashMap<String, Long>();
    volumes.stream().flatMap(volume -> Replicas.of(volume).stream()).forEach(replicas -> replicas.copies().stream()
        .filter(copy -> !copy.exists() && !replicas.isCurrent(copy.node()))
        .forEach(copy -> promised.merge(copy.node(), replicas.size().imageBytes(), Long::sum)));
    return new ReplicaNodes(client.list(Node.TYPE, Selection.ALL, node -> node.editStatus().removeImages()),
        volumes, promised, ClaimGroup.of(client, claim), bytes);
  }

  /** Prefers nodes with copies of the pods' other volumes, then another zone, then the most room. */
  Optional<String> choose(List<String> holders) {
    // By the volumes' references, because a pod's claims are provisioned faster than they are bound.
    var claims = group.pods().stream().flatMap(pod -> VolumeClaims.usedBy(pod).stream()).collect(Collectors.toSet());
    var siblings = volumes.stream().filter(volume -> claims.contains(PersistentVolumes.claim(volume)))
        .flatMap(volume -> Replicas.of(volume).stream()).flatMap(replicas -> replicas.copies().stream())
        .map(Replica::node).collect(Collectors.toSet());
    var zones = nodes.stream().filter(node -> holders.contains(node.name())).map(ReplicaNodes::zone).toList();
    return nodes.stream().filter(node -> !holders.contains(node.name()) && obstacle(node, "").isEmpty())
        .min(Comparator.comparing((Node node) -> !siblings.contains(node.name()))
            .thenComparing(node -> zones.contains(zone(node))).thenComparingLong(node -> -room(node))
            .thenComparing(Node::name))
        .map(Node::name);
  }

  private static String zone(Node node) {
    return node.metadata().labels().getOrZero("topology.kubernetes.io/zone");
  }

  /** Returns why {@link #choose} finds no node. */
  String shortage(List<String> holders) {
    return nodes.stream().filter(node -> !holders.contains(node.name()))
        .sorted(Comparator.comparing(node -> !ReplicatedStorage.canHoldCopy(node)))
        .flatMap(node -> obstacle(node, "").stream()).findFirst().orElse("there is no further node; join one");
  }

  /** @param scheduled a node that the scheduler has found fit for the pods, or empty */
  Optional<String> obstacle(String name, String scheduled) {
    return nodes.stream().filter(node -> node.name().equals(name)).findAny().map(node -> obstacle(node, scheduled))
        .orElse(Optional.of("node " + name + " does not exist; choose one from \"kubectl get nodes\""));
  }

  private Optional<String> obstacle(Node node, String scheduled) {
    if (!ReplicatedStorage.canHoldCopy(node)) {
      return Optional.of("node " + node.name() + " " + ReplicatedStorage.requirements(node));
    }
    return new TargetPlan(scheduled, bytes + promised(node), group.pods(), Optional.empty()).obstacle(node);
  }

  private long room(Node node) {
    return LocalStorage.freeBytes(node) - promised(node);
  }

  private long promised(Node node) {
    return promised.getOrDefault(node.name(), 0L);
  }
}
