package dev.keelson.agent.volume;

import dev.keelson.agent.csi.mount.CsiVolumes;
import dev.keelson.agent.csi.mount.VolumeStats;
import dev.keelson.agent.linux.FileSystemSize;
import dev.keelson.agent.linux.Linux;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the state and the usage of volumes. Thread-safe; takes no pod's lock. */
record VolumeStatistics(Path pods, VolumeKinds kinds, CsiVolumes csi, Nfs nfs, NfsStatistics nfsStatistics,
    Linux linux, StorageOperations operations) {
  /** Returns kubelet's plugin name for the type of a volume that has no driver. */
  Optional<String> plugin(Pod pod, Volume volume) {
    return nfs.isNfs(PodDirectory.of(pods, pod), volume) ? Optional.of(StorageOperations.NFS)
        : StorageOperations.plugin(volume);
  }

  /** Returns a volume's path; empty unless the volume is set up. */
  Optional<Path> prepared(Pod pod, Volume volume) {
    try {
      var directory = PodDirectory.of(pods, pod);
      var location = kinds.of(volume).volumePath(directory, volume);
      boolean present = nfs.isNfs(directory, volume) ? new Mounting(linux).isMounted(location)
          : Files.isDirectory(directory.directory()) && Files.exists(location);
      return present ? Optional.of(location) : Optional.empty();
    } catch (ConfigFailure | IOException | RuntimeException absent) {
      return Optional.empty();
    }
  }

  Map<String, List<MeasuredVolume>> measured(Collection<Pod> known) {
    var statistics = new HashMap<String, Map<String, VolumeStats>>();
    csi.statistics().forEach((uid, byName) -> statistics.put(uid, new HashMap<>(byName)));
    nfsStatistics.of(known)
        .forEach((key, stats) -> statistics.computeIfAbsent(key.podUid(), _ -> new HashMap<>()).put(key.name(), stats));
    var measured = new HashMap<String, List<MeasuredVolume>>();
    for (var pod : known) {
      statistics.getOrDefault(pod.uid(), Map.of()).forEach((name, stats) -> {
        var claim = pod.spec().volumes().find(name).flatMap(volume -> VolumeClaims.nameIn(pod, volume));
        measured.computeIfAbsent(pod.uid(), _ -> new ArrayList<>()).add(new MeasuredVolume(name, claim, stats));
      });
    }
    return measured;
  }

  FileSystemSize space(Path path) throws IOException {
    return linux.space(path);
  }
}
