package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.agent.csi.mount.CsiVolumes;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.orchestrator.object.Metadata;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates a pod's volumes, and resolves the mounts and block devices of its containers. Blocks. */
record VolumeSetup(Path pods, VolumeKinds kinds, SubPaths parts, CsiVolumes csi, VolumeStatistics statistics,
    InstantSource clock) {
  /** A piece of work for one volume. */
  private interface Step {
    void run() throws ConfigFailure, IOException, InterruptedException;
  }

  /** The caller holds the pod's lock. */
  void prepare(ObjectNode pod, JsonNode volume) throws VolumeFailure, InterruptedException {
    var began = clock.instant();
    boolean succeeded = false;
    try {
      attempt(volume, () -> kinds.of(volume).prepare(PodDirectory.of(pods, pod), pod, volume));
      succeeded = true;
    } finally {
      if (csi.driver(Metadata.uid(pod), volume.path("name").asText()).isEmpty()) { // its worker counts the attempts
        var duration = Duration.between(began, clock.instant());
        statistics.operations().mounted(statistics.plugin(pod, volume), succeeded, duration);
      }
    }
  }

  void awaitDrivers(ObjectNode pod, List<JsonNode> volumes, Duration limit)
      throws VolumeFailure, InterruptedException {
    try {
      csi.awaitMounted(Metadata.uid(pod), volumes.stream().map(volume -> volume.path("name").asText()).toList(), limit);
    } catch (CsiFailure failed) {
      throw csi.isOverLimit(Metadata.uid(pod)) ? VolumeFailure.overLimit(Metadata.name(pod)) : VolumeFailure.of(failed);
    }
  }

  /** The caller holds the pod's lock. */
  List<MountPoint> mounts(ObjectNode pod, JsonNode container, Map<String, String> environment)
      throws VolumeFailure, InterruptedException {
    var mounts = new ContainerMounts(PodDirectory.of(pods, pod), parts, container.path("name").asText(), environment);
    var wanted = container.path("volumeMounts");
    for (var mount : wanted) {
      attempt(mount, () -> {
        var volume = UsedVolumes.named(pod, mount.path("name").asText())
            .orElseThrow(() -> new ConfigFailure("the pod has no volume with this name"));
        mounts.add(mount, volume, kinds.of(volume));
      });
    }
    for (int i = 0; i < wanted.size(); i++) {
      int index = i;
      attempt(wanted.get(i), () -> mounts.makeMountPoint(index));
    }
    return mounts.points();
  }

  List<BlockDevice> devices(ObjectNode pod, JsonNode container) throws VolumeFailure, InterruptedException {
    var devices = new ArrayList<BlockDevice>();
    for (var use : container.path("volumeDevices")) {
      attempt(use, () -> {
        var volume = UsedVolumes.named(pod, use.path("name").asText())
            .orElseThrow(() -> new ConfigFailure("the pod has no volume with this name"));
        var kind = kinds.of(volume);
        devices.add(new BlockDevice(use.path("devicePath").asText(),
            kind.place(PodDirectory.of(pods, pod), volume).toString(), kind.isReadOnly(volume)));
      });
    }
    return devices;
  }

  /** Whatever fails, even unexpectedly, is a failure of this volume or mount and of nothing else. */
  private static void attempt(JsonNode named, Step step) throws VolumeFailure, InterruptedException {
    try {
      step.run();
    } catch (ConfigFailure | IOException | RuntimeException failed) {
      throw VolumeFailure.of(named.path("name").asText(), failed);
    }
  }
}
