package dev.keelson.agent.stats;

import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.linux.Footprint;
import dev.keelson.agent.linux.Linux;
import dev.keelson.agent.runtime.gc.ContainerInfo;
import dev.keelson.agent.runtime.gc.RuntimeContents;
import dev.keelson.agent.volume.Volumes;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the disk usage of pods. It counts every file, so use it only when needed. */
public record DiskUsage(Volumes volumes, RuntimeContents runtime) {
  private static final Logger LOG = LoggerFactory.getLogger(DiskUsage.class);

  private interface Measurement<T> {
    T take() throws IOException;
  }

  /** Returns the usage of each pod, in the same order. A part that cannot be measured counts as zero. */
  public List<PodDiskUsage> written(List<Pod> pods) {
    return pods(pods, measure("writable layers", runtime::layers, Map.of()), Map.of());
  }

  /** Like {@link #written(List)}, but also walks the containers' files, so that no pod can evade eviction. */
  public List<PodDiskUsage> verifiedUsage(List<Pod> pods, PodCgroups cgroups, Linux linux) {
    var layers = new HashMap<String, Footprint>(measure("writable layers", runtime::layers, Map.of()));
    var files = new ContainerdFiles(measure("overlay mounts", linux::mounts, List.of()));
    var sandboxes = new HashMap<String, Footprint>();
    for (var pod : pods) {
      var uid = pod.uid();
      Set<String> ids = measure("pod " + uid, () -> cgroups.containerIds(pod), Set.of());
      for (var id : ids) {
        layers.merge(id, measure("container " + id, () -> files.layer(id), Footprint.NONE),
            (reported, walked) -> walked.bytes() > reported.bytes() ? walked : reported);
        sandboxes.merge(uid, measure("sandbox " + id, () -> files.sandbox(id), Footprint.NONE), Footprint::plus);
      }
    }
    return pods(pods, layers, sandboxes);
  }

  private List<PodDiskUsage> pods(List<Pod> pods, Map<String, Footprint> layers, Map<String, Footprint> sandboxByUid) {
    List<ContainerInfo> containers = measure("containers", runtime::containers, List.of());
    var written = new ArrayList<PodDiskUsage>();
    for (var pod : pods) {
      var uid = pod.uid();
      var own = containers.stream().filter(container -> container.podUid().equals(uid)).toList();
      written.add(new PodDiskUsage(measure("the containers of pod " + uid, () -> written(own, layers), Map.of()),
          measure("the directory of pod " + uid, () -> volumes.footprint(uid), Footprint.NONE)
              .plus(sandboxByUid.getOrDefault(uid, Footprint.NONE))));
    }
    return written;
  }

  private static <T> T measure(String what, Measurement<T> measurement, T fallback) {
    try {
      return measurement.take();
    } catch (IOException | RuntimeException failed) {
      LOG.warn("Failed to measure the disk usage of {}: {}", what, failed.toString());
      return fallback;
    }
  }

  /** Returns the usage of one pod's containers by name. Terminated instances of a container count too. */
  static Map<String, Footprint> written(List<ContainerInfo> containers, Map<String, Footprint> layers)
      throws IOException {
    var footprints = new HashMap<String, Footprint>();
    for (var container : containers) {
      // Logs of one name are all in one directory, which counts once.
      var logs = footprints.containsKey(container.name()) ? Footprint.NONE : logs(container);
      var own = layers.getOrDefault(container.id(), Footprint.NONE).plus(logs);
      footprints.merge(container.name(), own, Footprint::plus);
    }
    return footprints;
  }

  private static Footprint logs(ContainerInfo container) throws IOException {
    var directory = container.log().getParent();
    var sum = Footprint.NONE;
    if (directory != null && Files.isDirectory(directory)) {
      try (var logs = Files.newDirectoryStream(directory)) {
        for (var log : logs) {
          sum = sum.plus(new Footprint(size(log), 1));
        }
      }
    }
    return sum;
  }

  /** Zero if the log has been removed meanwhile. */
  private static long size(Path log) {
    try {
      return Files.size(log);
    } catch (IOException gone) {
      return 0;
    }
  }

  /** Returns the eviction message if a volume of the pod exceeds its size limit. */
  public Optional<String> sizeLimitViolation(Pod pod) throws IOException {
    return volumes.sizeLimitViolation(pod);
  }
}
