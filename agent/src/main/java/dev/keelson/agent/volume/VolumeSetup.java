package dev.keelson.agent.volume;

import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.agent.csi.mount.CsiVolumes;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates a pod's volumes, and resolves the mounts and block devices of its containers. Blocks its caller. */
record VolumeSetup(Path pods, VolumeKinds kinds, SubPaths parts, CsiVolumes csi, VolumeStatistics statistics,
    InstantSource clock) {
  private interface Step {
    void run() throws ConfigFailure, IOException, InterruptedException;
  }

  /** The caller holds the pod's lock. */
  void prepare(Pod pod, Volume volume) throws VolumeFailure, InterruptedException {
    var began = clock.instant();
    boolean succeeded = false;
    try {
      attempt(volume.name(), () -> kinds.of(volume).prepare(PodDirectory.of(pods, pod), pod, volume));
      succeeded = true;
    } finally {
      if (csi.driver(pod.uid(), volume.name()).isEmpty()) { // a CSI volume's worker counts its own attempts
        var duration = Duration.between(began, clock.instant());
        statistics.operations().recordMount(statistics.plugin(pod, volume), succeeded, duration);
      }
    }
  }

  void awaitDrivers(Pod pod, List<Volume> volumes, Duration limit) throws VolumeFailure, InterruptedException {
    try {
      csi.awaitMounted(pod.uid(), volumes.stream().map(Volume::name).toList(), limit);
    } catch (CsiFailure failed) {
      throw csi.isOverLimit(pod.uid()) ? VolumeFailure.overLimit(pod.name()) : VolumeFailure.of(failed);
    }
  }

  /** The caller holds the pod's lock. */
  List<MountPoint> mounts(Pod pod, Container container, Map<String, String> environment)
      throws VolumeFailure, InterruptedException {
    var mounts = new ContainerMounts(PodDirectory.of(pods, pod), parts, container.name(), environment);
    var wanted = container.volumeMounts();
    for (var mount : wanted) {
      attempt(mount.name(), () -> {
        var volume = volume(pod, mount.name());
        mounts.add(mount, volume, kinds.of(volume));
      });
    }
    for (int i = 0; i < wanted.size(); i++) {
      int index = i;
      attempt(wanted.get(i).name(), () -> mounts.makeMountPoint(index));
    }
    return mounts.points();
  }

  List<BlockDevice> devices(Pod pod, Container container) throws VolumeFailure, InterruptedException {
    var devices = new ArrayList<BlockDevice>();
    for (var use : container.volumeDevices()) {
      attempt(use.name(), () -> {
        var volume = volume(pod, use.name());
        var kind = kinds.of(volume);
        devices.add(new BlockDevice(use.devicePath(),
            kind.volumePath(PodDirectory.of(pods, pod), volume).toString(), kind.isReadOnly(volume)));
      });
    }
    return devices;
  }

  private static Volume volume(Pod pod, String name) throws ConfigFailure {
    return pod.spec().volumes().find(name).orElseThrow(() -> new ConfigFailure("the pod has no volume with this name"));
  }

  /** Converts any exception, even an unexpected one, into a failure of this volume. */
  private static void attempt(String volumeName, Step step) throws VolumeFailure, InterruptedException {
    try {
      step.run();
    } catch (ConfigFailure | IOException | RuntimeException failed) {
      throw VolumeFailure.of(volumeName, failed);
    }
  }
}
