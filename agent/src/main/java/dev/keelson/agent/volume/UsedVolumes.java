package dev.keelson.agent.volume;

import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.util.HashSet;
import java.util.List;

/** Finds the volumes of a pod that containers use. As in kubelet, the others are not set up and cannot block a pod. */
final class UsedVolumes {
  private UsedVolumes() {}

  /** Returns the volumes of init containers and main containers. */
  static List<Volume> atStart(Pod pod) {
    return usedBy(pod, Containers.withResources(pod.spec()));
  }

  /** Returns the volumes of all containers, including ephemeral ones. */
  static List<Volume> all(Pod pod) {
    return usedBy(pod, Containers.all(pod.spec()));
  }

  /** Returns the volumes of one container that were not needed at the pod's start. */
  static List<Volume> addedBy(Pod pod, Container container) {
    var initial = atStart(pod);
    return usedBy(pod, List.of(container)).stream().filter(volume -> !initial.contains(volume)).toList();
  }

  /** Whether an init or main container has the volume in {@code volumeMounts}. */
  static boolean isMounted(Pod pod, Volume volume) {
    return Containers.withResources(pod.spec()).stream()
        .anyMatch(container -> container.volumeMounts().find(volume.name()).isPresent());
  }

  /** Whether an init or main container has the volume in {@code volumeDevices}. */
  static boolean isDevice(Pod pod, Volume volume) {
    return Containers.withResources(pod.spec()).stream()
        .anyMatch(container -> container.volumeDevices().find(volume.name()).isPresent());
  }

  private static List<Volume> usedBy(Pod pod, List<Container> containers) {
    var names = new HashSet<String>();
    for (var container : containers) {
      container.volumeMounts().forEach(mount -> names.add(mount.name()));
      container.volumeDevices().forEach(device -> names.add(device.name()));
      container.env().forEach(variable -> names.add(variable.valueFrom().fileKeyRef().volumeName()));
    }
    return pod.spec().volumes().stream().filter(volume -> names.contains(volume.name())).toList();
  }
}
