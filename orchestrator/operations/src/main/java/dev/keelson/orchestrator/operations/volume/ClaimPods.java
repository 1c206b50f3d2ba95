package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.volume.TransferTask.StopPods;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.util.List;

/** Finds, stops and recreates the pods that use a claim. */
record ClaimPods(RestClient client, ObjectKey claim) {
  /** Caps a pod's termination grace period, because backups skip a volume while its pods stop. */
  static final Duration GRACE_MAX = Duration.ofMinutes(30);

  /** The pods that use the claim and have not ended. */
  List<Pod> podsUsingClaim() {
    return active().stream().filter(pod -> claims(pod).contains(claim.name())).toList();
  }

  /** The pods of the claim's namespace that have not ended. */
  List<Pod> active() {
    return client.list(Pod.TYPE, Selection.of(claim.namespace()), pod -> pod.editMetadata().removeManagedFields())
        .stream().filter(pod -> !PodPhases.isTerminal(pod)).toList();
  }

  /** Returns the pod's claims, except ephemeral ones, which are deleted with the pod. */
  static List<String> claims(Pod pod) {
    return pod.spec().volumes().stream().map(volume -> volume.persistentVolumeClaim().claimName())
        .filter(name -> !name.isEmpty()).toList();
  }

  /** Deletes pods, after saving those without a controller. */
  Outcome stop(TransferSecret secret, StopPods which, String target) {
    for (var pod : podsUsingClaim()) {
      var node = pod.spec().nodeName();
      if (node.isEmpty() || (which == StopPods.OFF_TARGET && node.equals(target))) {
        continue;
      }
      if (!pod.isDeleting() && pod.controller().isEmpty()) {
        secret.save(pod.copy().removeStatus());
      }
      long grace = (pod.isDeleting() ? pod.metadata().deletionGracePeriodSeconds()
          : pod.spec().terminationGracePeriodSeconds()).orElse(0);
      if (which != StopPods.ALL && !node.equals(target) && !new Agents(client).isUp(node)) {
        delete(pod, Deletion.defaults().graceSeconds(0));
      } else if (grace > GRACE_MAX.toSeconds()) {
        delete(pod, Deletion.defaults().graceSeconds(GRACE_MAX.toSeconds()));
      } else if (!pod.isDeleting()) {
        delete(pod, Deletion.defaults());
      }
    }
    return Outcome.DONE;
  }

  /** Creates the saved pods again, each as soon as its predecessor is gone. */
  Outcome recreate(TransferSecret secret) {
    var outcome = Outcome.DONE;
    for (var json : secret.pods().values()) {
      var saved = Pod.of(json);
      var present = client.find(Pod.TYPE, ObjectKey.of(saved));
      if (present.isEmpty()) {
        create(saved);
      } else if (present.get().uid().equals(saved.uid()) && present.get().isDeleting()) {
        outcome = awaitRemoval(present.get());
      }
    }
    return outcome;
  }

  /** Reports a remaining finalizer as an error: it may stay forever, and waiting commands must be able to exit. */
  private Outcome awaitRemoval(Pod pod) {
    var finalizers = pod.metadata().finalizers();
    if (!finalizers.isEmpty() && pod.metadata().deletionGracePeriodSeconds().orElse(0) == 0) {
      return new Outcome.Refused("pod " + ObjectKey.of(pod) + " cannot be created again until the old one has lost its"
          + " finalizers " + String.join(", ", finalizers));
    }
    if (!new Agents(client).isUp(pod.spec().nodeName())) {
      delete(pod, Deletion.defaults().graceSeconds(0));
    }
    return new Outcome.Pending("");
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
    client.deleteIfExists(Pod.TYPE, ObjectKey.of(pod), deletion.ifUid(pod.uid()));
  }
}
