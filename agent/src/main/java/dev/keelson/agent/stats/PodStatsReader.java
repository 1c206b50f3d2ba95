package dev.keelson.agent.stats;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.cgroup.Usage;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Times;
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
  List<PodStats> read(Collection<ObjectNode> pods) {
    var readings = new ArrayList<PodStats>();
    for (var pod : pods) {
      try {
        var usage = cgroups.usage(pod);
        if (usage.isPresent()) {
          readings.add(new PodStats(pod, cgroups.parent(pod), usage.get(), containers(pod), interfaces(pod)));
        }
      } catch (IOException | RuntimeException failed) {
        LOG.atInfo().addKeyValue("pod", Metadata.uid(pod))
            .log("Failed to read the pod's statistics: {}", failed.toString());
      }
    }
    return readings;
  }

  private List<ContainerStats> containers(ObjectNode pod) throws IOException {
    var statuses = new TreeMap<String, JsonNode>();
    for (var list : List.of("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")) {
      pod.path("status").path(list).forEach(status -> statuses.put(id(status), status));
    }
    var readings = new ArrayList<ContainerStats>();
    for (var entry : cgroups.containerGroups(pod).entrySet()) {
      var usage = cgroups.usage(entry.getValue());
      if (usage.isPresent()) {
        readings.add(container(pod, entry.getKey(), entry.getValue(), usage.get(),
            statuses.getOrDefault(entry.getKey(), MissingNode.getInstance())));
      }
    }
    return readings;
  }

  /** Without the runtime's name: {@code containerd://0a1b…}. */
  private static String id(JsonNode status) {
    var id = status.path("containerID").asText();
    return id.substring(id.lastIndexOf('/') + 1);
  }

  /** The container without a status is the sandbox. */
  private ContainerStats container(ObjectNode pod, String id, String group, Usage usage, JsonNode status)
      throws IOException {
    var name = status.path("name").asText(ContainerStats.SANDBOX);
    var started = status.isMissingNode() ? pod.path("status").path("startTime")
        : status.path("state").path("running").path("startedAt");
    return new ContainerStats(name, id, group, status.path("image").asText(""), time(started), spec(pod, name),
        usage, cgroups.transfers(group));
  }

  private static JsonNode spec(ObjectNode pod, String name) {
    for (var list : List.of("containers", "initContainers", "ephemeralContainers")) {
      for (var container : pod.path("spec").path(list)) {
        if (container.path("name").asText().equals(name)) {
          return container;
        }
      }
    }
    return MissingNode.getInstance();
  }

  static Instant time(JsonNode text) {
    try {
      return Times.parse(text.asText());
    } catch (InvalidValue _) {
      return Instant.EPOCH;
    }
  }

  private List<NetworkStats> interfaces(ObjectNode pod) throws IOException {
    return pod.path("spec").path("hostNetwork").asBoolean(false) ? List.of()
        : cgroups.process(pod).map(process -> NetworkStats.of(proc, process)).orElse(List.of());
  }
}
