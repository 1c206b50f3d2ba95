package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.function.Predicate;

/** Finds, stops and recreates the pods that use a claim. */
record ClaimPods(RestClient client, ObjectKey claim) {
  /** The pods that use the claim and have not ended. */
  List<Pod> users() {
    return active().stream().filter(pod -> claims(pod).contains(claim.name())).toList();
  }

  /** The pods of the claim's namespace that have not ended. */
  List<Pod> active() {
    return client.list(Pod.TYPE, Selection.of(claim.namespace()), pod -> pod.editMetadata().removeManagedFields())
        .stream().filter(pod -> !PodPhases.isEnded(pod)).toList();
  }

  /** Without ephemeral claims, which are deleted with the pod. */
  static List<String> claims(Pod pod) {
    return pod.spec().volumes().stream().map(volume -> volume.persistentVolumeClaim().claimName())
        .filter(name -> !name.isEmpty()).toList();
  }

  /**
   * Deletes the pods on some nodes, after saving those without a controller.
   *
   * @param isLost whether a node will not confirm that its pods have stopped
   */
  void stop(TransferSecret secret, Predicate<String> onNode, Predicate<String> isLost) {
    for (var pod : users()) {
      var node = pod.spec().nodeName();
      if (node.isEmpty() || !onNode.test(node)) {
        continue;
      }
      if (!pod.isDeleting() && pod.controller().isEmpty()) {
        secret.save(pod.copy().removeStatus());
      }
      if (isLost.test(node)) {
        delete(pod, Deletion.usual().graceSeconds(0));
      } else if (!pod.isDeleting()) {
        delete(pod, Deletion.usual());
      }
    }
  }

  /** Creates the saved pods again. False while one of them is still terminating. */
  boolean recreate(TransferSecret secret) {
    boolean all = true;
    for (var json : secret.pods().values()) {
      var saved = Pod.of(json);
      var present = client.find(Pod.TYPE, ObjectKey.of(saved));
      if (present.isEmpty()) {
        create(saved);
      } else if (present.get().uid().equals(saved.uid()) && present.get().isDeleting()) {
        all = false;
        if (!new Agents(client).isUp(saved.spec().nodeName())) {
          delete(saved, Deletion.usual().graceSeconds(0));
        }
      }
    }
    return all;
  }

  private void create(Pod saved) {
    var pod = saved.copy();
    pod.editMetadata().removeUid().removeResourceVersion().removeCreationTimestamp().removeGeneration();
    // Admission computes the last three again, and refuses a pod that has other values.
    pod.editSpec().removeNodeName().removeEphemeralContainers()
        .removePriority().removePreemptionPolicy().removeOverhead();
    try {
      client.createIfAbsent(Pod.TYPE, claim.namespace(), pod);
    } catch (Refusal refusal) {
      if (!refusal.isNamespaceTerminating() && refusal.reason() != Reason.NOT_FOUND) {
        throw refusal;
      }
    }
  }

  private void delete(Pod pod, Deletion deletion) {
    client.deleteIfThere(Pod.TYPE, ObjectKey.of(pod), deletion.ifUid(pod.uid()));
  }
}
