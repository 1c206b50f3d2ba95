package dev.keelson.orchestrator.operations.diagnosis.cluster;

import dev.keelson.orchestrator.operations.diagnosis.finding.Check;
import dev.keelson.orchestrator.operations.diagnosis.finding.ConsoleTab;
import dev.keelson.orchestrator.operations.diagnosis.finding.Facts;
import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Phrases;
import dev.keelson.orchestrator.operations.diagnosis.finding.Ref;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingWebhookConfiguration;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingWebhookConfiguration;
import dev.keelson.orchestrator.types.apiregistration.v1.APIService;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import dev.keelson.orchestrator.types.batch.v1.CronJob;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import dev.keelson.orchestrator.types.core.v1.ResourceQuota;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.networking.v1.Ingress;
import dev.keelson.orchestrator.view.AnyCondition;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds objects and namespaces whose deletion does not finish. */
final class DeletionChecks {
  private static final String CODE = "StuckDeleting";
  private static final Duration GRACE = Duration.ofMinutes(1);
  /** The grace period for deletions that only wait for other objects, such as pods with a long grace period. */
  private static final Duration CONTENT_GRACE = Duration.ofMinutes(5);
  private static final String FINALIZER_REMEDY =
      "Start the controller that handles the finalizer; if it is gone for good, remove the finalizer from the object.";
  /** Other checks read these kinds anyway. */
  private static final List<ObjectType<?>> NAMESPACED = List.of(Pod.TYPE, Deployment.TYPE, ReplicaSet.TYPE,
      StatefulSet.TYPE, DaemonSet.TYPE, Job.TYPE, CronJob.TYPE, Service.TYPE, Ingress.TYPE, ConfigMap.TYPE,
      Secret.TYPE, PersistentVolumeClaim.TYPE, ReplicationController.TYPE, ResourceQuota.TYPE,
      HorizontalPodAutoscaler.TYPE);

  private DeletionChecks() {}

  static List<Check<?>> all() {
    var checks = new ArrayList<Check<?>>(List.of(of(Namespace.TYPE), of(Node.TYPE), of(PersistentVolume.TYPE),
        of(APIService.TYPE), of(MutatingWebhookConfiguration.TYPE), of(ValidatingWebhookConfiguration.TYPE)));
    NAMESPACED.forEach(type -> checks.add(of(type)));
    return checks;
  }

  static <T extends ApiObject> Check<T> of(ObjectType<T> type) {
    return new Check<>(type, ApiObject::isDeleting, (object, facts) -> {
      var self = Ref.of(type, object);
      if (self.is(Namespace.TYPE)) {
        return List.of(namespace(self, Namespace.of(object.json()), facts).since(deletionTime(object)));
      }
      // A pod that still has a grace period waits for its node, not for its finalizers.
      return !awaitsFinalizers(object) || object.metadata().deletionGracePeriodSeconds().orElse(0) > 0 ? List.of()
          : List.of(held(self, object, facts).since(deletionTime(object))
              .consequenceOf(Ref.of(Namespace.TYPE, "", object.namespace())));
    });
  }

  private static boolean awaitsFinalizers(ApiObject object) {
    return object.isDeleting() && !object.metadata().finalizers().isEmpty();
  }

  private static Instant deletionTime(ApiObject object) {
    return object.metadata().deletionTimestamp().orElse(Instant.EPOCH);
  }

  private static Finding held(Ref self, ApiObject object, Facts facts) {
    var finalizers = object.metadata().finalizers();
    if (finalizers.contains("foregroundDeletion")
        || finalizers.contains("customresourcecleanup.apiextensions.k8s.io")) {
      return Finding.warning(CODE, self, "The deletion waits until the objects that it owns are deleted.",
          "Check why these objects remain.").pendingUntil(deletionTime(object).plus(CONTENT_GRACE));
    }
    Finding finding;
    if (self.is(PersistentVolumeClaim.TYPE) && finalizers.contains("kubernetes.io/pvc-protection")) {
      finding = inUse(self, facts.podsUsing(object).stream().filter(pod -> !pod.spec().nodeName().isEmpty())
          .sorted(Comparator.comparing(PodPhases::isTerminal)).map(pod -> Ref.of(Pod.TYPE, pod)).toList());
    } else if (self.is(PersistentVolume.TYPE) && finalizers.contains("kubernetes.io/pv-protection")) {
      var claim = PersistentVolumes.claim(PersistentVolume.of(object.json()));
      finding = Finding.warning(CODE, self, "The deletion waits, because the claim " + claim + " is bound to it.",
              "Copy the data that you still need, and then delete the claim.")
          .relatedTo(Ref.of(PersistentVolumeClaim.TYPE, claim.namespace(), claim.name()));
    } else {
      finding = waiting(self, finalizers);
    }
    return finding.pendingUntil(deletionTime(object).plus(GRACE));
  }

  private static Finding inUse(Ref claim, List<Ref> pods) {
    var user = pods.isEmpty() ? "a pod" : "the pod " + pods.getFirst().name();
    return Finding.warning(CODE, claim, "The deletion waits, because " + user + " still uses the claim.",
        "Copy the data that you still need, and then delete the pods that use the claim.").relatedTo(pods);
  }

  private static Finding waiting(Ref self, List<String> finalizers) {
    return Finding.warning(CODE, self, "The deletion waits for the finalizer" + (finalizers.size() > 1 ? "s " : " ")
        + String.join(", ", finalizers) + ".", FINALIZER_REMEDY).lookAt(ConsoleTab.yaml(self));
  }

  private static Finding namespace(Ref self, Namespace namespace, Facts facts) {
    var due = deletionTime(namespace).plus(GRACE);
    var failure = message(namespace, "NamespaceDeletionDiscoveryFailure")
        .or(() -> message(namespace, "NamespaceDeletionContentFailure"));
    if (failure.isPresent()) {
      return Finding.warning(CODE, self, Phrases.withMessage("The deletion cannot finish", failure.get()),
          "Repair or delete the APIService or webhook that fails.").pendingUntil(due);
    }
    var content = message(namespace, "NamespaceContentRemaining").map(DeletionChecks::details);
    var finalizers = message(namespace, "NamespaceFinalizersRemaining").map(DeletionChecks::details);
    if (finalizers.isPresent()) {
      var held = NAMESPACED.stream().flatMap(type -> heldIn(type, namespace.name(), facts)).toList();
      return Finding.warning(CODE, self, "The deletion waits for finalizers of its objects: " + finalizers.get()
              + content.map(text -> "; what remains is " + text).orElse("") + ".", FINALIZER_REMEDY)
          .relatedTo(held).lookAt(ConsoleTab.yaml(held.isEmpty() ? self : held.getFirst())).pendingUntil(due);
    }
    var own = Stream.concat(namespace.metadata().finalizers().stream(), namespace.spec().finalizers().texts().stream())
        .filter(name -> !name.equals("kubernetes")).toList();
    return content.isEmpty() && !own.isEmpty() ? waiting(self, own).pendingUntil(due)
        : Finding.warning(CODE, self, Phrases.withMessage("The deletion waits for its objects", content.orElse("")),
                "Check why they remain; a pod does while its node is down.")
            .pendingUntil(deletionTime(namespace).plus(CONTENT_GRACE));
  }

  private static <T extends ApiObject> Stream<Ref> heldIn(ObjectType<T> type, String namespace, Facts facts) {
    return facts.list(type, namespace).orElse(List.of()).stream().filter(DeletionChecks::awaitsFinalizers)
        .map(object -> Ref.of(type, object));
  }

  private static Optional<String> message(Namespace namespace, String condition) {
    return namespace.status().condition(condition).filter(AnyCondition::isTrue).map(AnyCondition::message);
  }

  /** Turns "Some resources are remaining: pods. has 2 resource instances" into "pods (2)". */
  private static String details(String message) {
    return message.replaceFirst("^[^:]*: ", "").replaceAll("\\.? (?:has|in) (\\d+) resource instances", " ($1)");
  }
}
