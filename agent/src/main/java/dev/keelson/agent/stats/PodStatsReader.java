package dev.keelson.agent.stats;

import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.cgroup.Usage;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the current resource usage of pods. */
record PodStatsReader(Path proc, PodCgroups cgroups) {
  private static final Logger LOG = LoggerFactory.getLogger(PodStatsReader.class);

  /** Skips pods that have no cgroup or cannot be read, for example because they terminate during the call. */
  List<PodSample> read(Collection<Pod> pods) {
    var readings = new ArrayList<PodSample>();
    for (var pod : pods) {
      try {
        var usage = cgroups.usage(pod);
        if (usage.isPresent()) {
          readings.add(new PodSample(pod, cgroups.parent(pod), usage.get(), containers(pod), interfaces(pod)));
        }
      } catch (IOException | RuntimeException failed) {
        LOG.atInfo().addKeyValue("pod", pod.uid()).log("Failed to read the pod's statistics: {}", failed.toString());
      }
    }
    return readings;
  }

  private List<ContainerSample> containers(Pod pod) throws IOException {
    var statuses = new TreeMap<String, ContainerStatus>();
    Containers.statuses(pod.status()).forEach(each -> statuses.put(id(each), each));
    var readings = new ArrayList<ContainerSample>();
    for (var entry : cgroups.containerGroups(pod).entrySet()) {
      var usage = cgroups.usage(entry.getValue());
      if (usage.isPresent()) {
        readings.add(container(pod, entry.getKey(), entry.getValue(), usage.get(),
            statuses.getOrDefault(entry.getKey(), ContainerStatus.ABSENT)));
      }
    }
    return readings;
  }

  /** Returns the container id without a prefix such as {@code containerd://}. */
  private static String id(ContainerStatus status) {
    var id = status.containerID();
    return id.substring(id.lastIndexOf('/') + 1);
  }

  /** The container without a status is the sandbox. */
  private ContainerSample container(Pod pod, String id, String group, Usage usage, ContainerStatus status)
      throws IOException {
    var name = status.hasName() ? status.name() : ContainerSample.SANDBOX;
    var started = status.isPresent() ? status.state().running().startedAt() : pod.status().startTime();
    var spec = Containers.find(pod.spec(), name).orElse(Container.ABSENT);
    return new ContainerSample(name, id, group, status.image(), started.orElse(Instant.EPOCH), spec,
        usage, cgroups.ioStats(group));
  }

  private List<InterfaceSample> interfaces(Pod pod) throws IOException {
    return pod.spec().hostNetwork() ? List.of()
        : cgroups.anyPid(pod).map(process -> InterfaceSample.of(proc, process)).orElse(List.of());
  }
}
