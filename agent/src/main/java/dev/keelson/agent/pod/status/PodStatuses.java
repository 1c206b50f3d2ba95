package dev.keelson.agent.pod.status;

import static java.util.Comparator.comparing;

import dev.keelson.agent.pod.ContainerRun;
import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.Stage.Cause.FailedByNode;
import dev.keelson.agent.pod.Stage.Ended;
import dev.keelson.agent.pod.Stage.Suspended;
import dev.keelson.orchestrator.types.core.v1.HostIP;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodIP;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.time.Instant;
import java.util.List;

/** Builds the {@code status} of a pod, without the fields that other components set. */
public final class PodStatuses {
  private PodStatuses() {}

  /**
   * Computes the status from the pod's state.
   *
   * @param pod the pod's object, for its generation and its readiness gates
   * @param before the previous report, from which unchanged conditions keep their timestamps
   */
  public static PodStatus of(PodRun run, Pod pod, PodStatus before, List<String> hostAddresses, Instant now) {
    var status = PodStatus.empty().setPhase(run.phase());
    long generation = pod.metadata().generation();
    if (generation > 0) {
      status.setObservedGeneration(generation);
    }
    if (run.stage() instanceof Ended(FailedByNode(var reason, var message), _)) {
      status.setReason(reason).setMessage(message);
    }
    if (run.wasRejected()) {
      return status.setStartTime(run.startTime());
    }
    status.setConditions(new PodConditions(run, pod, before, now).all());
    if (!hostAddresses.isEmpty()) {
      status.setHostIP(hostAddresses.getFirst());
      hostAddresses.forEach(address -> status.editHostIPs().add(HostIP.empty().setIp(address)));
    }
    if (!run.addresses().isEmpty()) {
      status.setPodIP(run.addresses().getFirst());
      run.addresses().forEach(address -> status.editPodIPs().add(PodIP.empty().setIp(address)));
    } else if (run.stage() instanceof Suspended) {
      // The address is released, and the next agent concludes from its absence that the pod needs a sandbox.
      status.setNull(PodStatus.POD_IP_FIELD);
      status.setNull(PodStatus.POD_IPS_FIELD);
    }
    status.setStartTime(run.startTime());
    run.initContainers().forEach(each -> status.editInitContainerStatuses().add(ContainerStatuses.of(each, run)));
    run.mainContainers().sorted(comparing(ContainerRun::name))
        .forEach(each -> status.editContainerStatuses().add(ContainerStatuses.of(each, run)));
    run.ephemeralContainers().sorted(comparing(ContainerRun::name))
        .forEach(each -> status.editEphemeralContainerStatuses().add(ContainerStatuses.of(each, run)));
    return status;
  }
}
