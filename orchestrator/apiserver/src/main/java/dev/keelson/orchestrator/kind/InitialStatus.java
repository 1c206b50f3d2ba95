package dev.keelson.orchestrator.kind;

import dev.keelson.orchestrator.defaults.Defaults;
import dev.keelson.orchestrator.pod.QosClass;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apiregistration.v1.APIService;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscalerStatus;
import dev.keelson.orchestrator.types.core.v1.LoadBalancerStatus;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimPhase;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.networking.v1.Ingress;
import dev.keelson.orchestrator.types.networking.v1.IngressLoadBalancerStatus;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudget;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import java.util.List;

/** The initial status of new objects. */
public final class InitialStatus {
  private InitialStatus() {}

  static void pod(Pod pod) {
    pod.editStatus().setPhase(PodPhase.PENDING).setQosClassText(QosClass.of(pod.spec()).text());
  }

  /** Gives a pod with scheduling gates the condition PodScheduled=False before the scheduler sees it. */
  static void addGatedCondition(Pod pod, Release release) {
    if (!pod.spec().schedulingGates().isEmpty()) {
      var condition = PodCondition.empty();
      condition.setNull(PodCondition.LAST_PROBE_TIME_FIELD);
      if (release.atLeast(Release.V1_33) && pod.metadata().hasCreationTimestamp()) {
        condition.setLastTransitionTimeText(pod.metadata().creationTimestampText());
      } else {
        condition.setNull(PodCondition.LAST_TRANSITION_TIME_FIELD);
      }
      condition.setMessage("Scheduling is blocked due to non-empty scheduling gates")
          .setReason("SchedulingGated").setStatus("False").setType("PodScheduled");
      pod.editStatus().editConditions().add(condition);
    }
  }

  static void claim(PersistentVolumeClaim claim) {
    claim.editStatus().setPhase(PersistentVolumeClaimPhase.PENDING);
  }

  static void persistentVolume(PersistentVolume volume) {
    volume.editStatus().setPhase(PersistentVolumePhase.PENDING)
        .setLastPhaseTransitionTimeText(volume.metadata().creationTimestampText());
  }

  static void replicaSet(ReplicaSet set) {
    set.editStatus().setReplicas(0);
  }

  static void replicationController(ReplicationController controller) {
    controller.editStatus().setReplicas(0);
  }

  static void statefulSet(StatefulSet set) {
    set.editStatus().setReplicas(0).setAvailableReplicas(0);
  }

  static void daemonSet(DaemonSet set) {
    set.editStatus().setCurrentNumberScheduled(0).setNumberMisscheduled(0)
        .setDesiredNumberScheduled(0).setNumberReady(0);
  }

  static void disruptionBudget(PodDisruptionBudget budget) {
    budget.editStatus().setDisruptionsAllowed(0).setCurrentHealthy(0).setDesiredHealthy(0).setExpectedPods(0);
  }

  /** Marks an APIService as available at once if this server itself serves it. */
  public static void apiService(APIService service) {
    var status = service.editStatus();
    if (!service.spec().hasService()) {
      status.setConditions(List.of(status.newCondition().setType("Available").setStatus("True")
          .setLastTransitionTimeText(service.metadata().creationTimestampText())
          .setReason("Local").setMessage("Local APIServices are always available")));
    }
  }

  static void attachment(VolumeAttachment attachment) {
    attachment.editStatus().setAttached(false);
  }

  static void autoscaler(HorizontalPodAutoscaler autoscaler) {
    autoscaler.editStatus().setDesiredReplicas(0).setNull(HorizontalPodAutoscalerStatus.CURRENT_METRICS_FIELD);
  }

  static void service(Service service) {
    service.editStatus().setLoadBalancer(LoadBalancerStatus.empty());
  }

  static void ingress(Ingress ingress) {
    ingress.editStatus().setLoadBalancer(IngressLoadBalancerStatus.empty());
  }

  /** Sets an empty status, unless the object has one. */
  static void empty(ApiObject object) {
    Defaults.STATUS.apply(object.tree());
  }
}
