package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pod.FencingRequest;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Binding;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import java.util.stream.Stream;

/**
 * Fences pods with replicated volumes, so that they leave a dead machine. Refuses their eviction while the other copy
 * is not current, because they could start nowhere else.
 *
 * @param fencing where pods may be fenced
 */
public record ReplicatedPods(Lookup lookup, FencingNamespaces fencing) implements Mutator, Checker {
  /** Waits for the binding, because a pod can be created before its claims. The pod takes its annotations. */
  @Override
  public void mutate(Review review) {
    var subject = review.subject();
    if (review.creates(Pod.TYPE)) {
      review.object(Pod.TYPE).filter(pod -> !pod.spec().nodeName().isEmpty())
          .ifPresent(pod -> fence(subject.namespace(), pod, pod));
    } else if (review.creates(Binding.TYPE) || subject.is(Pod.TYPE, "binding")) {
      review.object(Binding.TYPE).ifPresent(binding -> lookup.viewOrRead(Pod.TYPE, subject.namespace(), binding.name())
          .ifPresent(pod -> fence(subject.namespace(), pod, binding)));
    }
  }

  private void fence(String namespace, Pod pod, ApiObject written) {
    if (pod.annotation(FencingRequest.ANNOTATION).isEmpty() && fencing.allows(namespace)
        && volumes(namespace, pod).anyMatch(ReplicatedStorage::isReplicated)) {
      written.editMetadata().editAnnotations().put(FencingRequest.ANNOTATION, "true");
    }
  }

  @Override
  public void check(Review review) {
    var subject = review.subject();
    if (!subject.is(Pod.TYPE, "eviction")) {
      return;
    }
    lookup.view(Pod.TYPE, subject.namespace(), subject.name())
        .filter(pod -> !PodPhases.isTerminal(pod) && !pod.isDeleting() && pod.status().phase() != PodPhase.PENDING)
        .flatMap(pod -> volumes(subject.namespace(), pod).filter(ReplicatedStorage::lacksRedundancy).findFirst())
        .ifPresent(volume -> {
          throw new Refusal(Reason.TOO_MANY_REQUESTS, "Cannot evict the pod while claim "
              + PersistentVolumes.claim(volume) + " has only one current copy; see \"keelson volumes\".");
        });
  }

  /** Reads a claim again if the cache does not show its binding yet. */
  private Stream<PersistentVolume> volumes(String namespace, Pod pod) {
    return pod.spec().volumes().stream().flatMap(volume -> VolumeClaims.nameIn(pod, volume).stream())
        .flatMap(name -> lookup.view(PersistentVolumeClaim.TYPE, namespace, name).filter(ReplicatedPods::hasVolume)
            .or(() -> lookup.read(PersistentVolumeClaim.TYPE, namespace, name)).stream())
        .filter(ReplicatedPods::hasVolume)
        .flatMap(claim -> lookup.viewOrRead(PersistentVolume.TYPE, "", claim.spec().volumeName()).stream());
  }

  private static boolean hasVolume(PersistentVolumeClaim claim) {
    return !claim.spec().volumeName().isEmpty();
  }
}
