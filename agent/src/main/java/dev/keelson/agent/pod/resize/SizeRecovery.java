package dev.keelson.agent.pod.resize;

import dev.keelson.orchestrator.pod.QosClass;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.ResourceRequirements;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Restores the sizes of a pod from its status, after a restart of the agent. What the status does not have, because the
 * pod is new or because an older agent or server left it out, is taken from the spec.
 */
public final class SizeRecovery {
  private SizeRecovery() {}

  /** Returns the pod with the size that an earlier agent allocated; the same object if that is the desired one. */
  public static Pod allocated(Pod pod) {
    if (!pod.status().hasStartTime() || isAllocated(pod)) {
      return pod;
    }
    // The status lacks allocated limits, so use the actuated size: the pending resize replaces one in progress.
    var earlier = actuated(pod).applyTo(pod);
    // Containers in different steps of a resize can add up to another QoS class, and so to another cgroup.
    return QosClass.of(earlier.spec()) == QosClass.of(pod.spec()) ? earlier : pod;
  }

  /** Whether the resize in progress is to the size in the spec. */
  private static boolean isAllocated(Pod pod) {
    var status = pod.status();
    return status.condition(PodResize.IN_PROGRESS).isPresent() && status.condition(PodResize.PENDING).isEmpty()
        && status.observedGeneration() == pod.metadata().generation();
  }

  static PodSize actuated(Pod pod) {
    var desired = PodSize.of(pod);
    var status = pod.status();
    var containers = new HashMap<>(desired.containers());
    for (var list : List.of(status.initContainerStatuses(), status.containerStatuses())) {
      list.forEach(each -> containers.computeIfPresent(each.name(),
          (_, resources) -> reported(resources, each.resources())));
    }
    return new PodSize(reported(desired.pod(), status.resources()), containers);
  }

  /**
   * Takes the values from the status, but only for resources in the spec: the pod's status also has sums, and a resize
   * cannot remove a value.
   */
  private static ResourceRequirements reported(ResourceRequirements desired, ResourceRequirements status) {
    if (!status.isPresent()) {
      return desired;
    }
    var resources = desired.copy();
    overwrite(resources.requests().texts(), status.requests().texts(), resources::removeRequests);
    overwrite(resources.limits().texts(), status.limits().texts(), resources::removeLimits);
    return resources;
  }

  private static void overwrite(Map<String, String> amounts, Map<String, String> reported, Runnable ifEmptied) {
    if (!amounts.isEmpty()) {
      PodSize.RESIZABLE.forEach(resource -> amounts.computeIfPresent(resource, (_, _) -> reported.get(resource)));
      if (amounts.isEmpty()) {
        ifEmptied.run();
      }
    }
  }
}
