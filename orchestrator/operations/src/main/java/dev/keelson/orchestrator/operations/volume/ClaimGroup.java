package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The local volumes that must be on one node with a claim, because pods use them together.
 *
 * @param volumes the volumes; the claim's own comes first, if it has one
 * @param pods the pods as they would be recreated: with a nodeName only if their template has one
 */
record ClaimGroup(List<PersistentVolume> volumes, List<Pod> pods) {
  static ClaimGroup of(RestClient client, ObjectKey claim) {
    var active = new ClaimPods(client, claim).active();
    var volumes = new ArrayList<PersistentVolume>();
    var pods = new LinkedHashMap<String, Pod>();
    var seen = new HashSet<>(Set.of(claim.name()));
    for (var queue = new ArrayDeque<>(seen); !queue.isEmpty(); ) {
      var name = queue.remove();
      var volume = client.find(PersistentVolumeClaim.TYPE, new ObjectKey(claim.namespace(), name))
          .flatMap(found -> localVolume(client, found));
      volume.ifPresent(volumes::add);
      for (var pod : active) {
        if ((volume.isPresent() || name.equals(claim.name())) && ClaimPods.claims(pod).contains(name)) {
          pods.put(pod.name(), pod);
          ClaimPods.claims(pod).stream().filter(seen::add).forEach(queue::add);
        }
      }
    }
    return new ClaimGroup(volumes, pods.values().stream().map(pod -> asRecreated(client, pod)).toList());
  }

  /** Returns the claim's local volume only if it refers back to the claim, whose author can name any volume. */
  static Optional<PersistentVolume> localVolume(ApiClient client, PersistentVolumeClaim claim) {
    return Optional.of(claim.spec().volumeName()).filter(name -> !name.isEmpty())
        .flatMap(name -> client.find(PersistentVolume.TYPE, ObjectKey.of(name)))
        .filter(volume -> PersistentVolumes.isFor(volume, claim) && PersistentVolumes.localNode(volume).isPresent());
  }

  /** Returns the node that will have the volume once its running transfer, if any, has finished. */
  static String eventualNode(PersistentVolume volume) {
    return Transfer.running(volume).map(Transfer::target).or(() -> PersistentVolumes.localNode(volume)).orElseThrow();
  }

  /** Returns the nodes that have a current copy of each replicated volume. Throws if the wanted node has not. */
  List<Node> nodesWithCopies(List<Node> nodes, String wanted) throws IOException {
    var fitting = new ArrayList<>(nodes);
    for (var volume : volumes.stream().filter(ReplicatedStorage::isReplicated).toList()) {
      var holders = PersistentVolumes.localNodes(volume);
      if (!wanted.isEmpty() && !holders.contains(wanted)) {
        throw new IOException("the pods also use the replicated claim " + PersistentVolumes.claim(volume)
            + ", which has no current copy on " + wanted + "; move a copy there first");
      }
      fitting.removeIf(node -> !holders.contains(node.name()));
    }
    return fitting;
  }

  private static Pod asRecreated(ApiClient client, Pod pod) {
    var owner = pod.controller().orElse(OwnerReference.ABSENT);
    var key = new ObjectKey(pod.namespace(), owner.name());
    Optional<PodTemplateSpec> template = switch (owner.kind()) {
      case "ReplicaSet" -> client.find(ReplicaSet.TYPE, key).map(set -> set.spec().template());
      case "StatefulSet" -> client.find(StatefulSet.TYPE, key).map(set -> set.spec().template());
      case "Job" -> client.find(Job.TYPE, key).map(job -> job.spec().template());
      case "ReplicationController" -> client.find(ReplicationController.TYPE, key).map(set -> set.spec().template());
      default -> Optional.empty();
    };
    var next = pod.copy();
    next.editSpec().setNodeName(template.map(found -> found.spec().nodeName()).orElse(""));
    return next;
  }
}
