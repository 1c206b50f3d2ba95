package dev.keelson.agent.stats;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.cgroup.Stalls;
import dev.keelson.agent.cgroup.Usage;
import dev.keelson.agent.linux.Footprint;
import dev.keelson.agent.node.machine.Capacity;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.agent.volume.MeasuredVolume;
import dev.keelson.orchestrator.value.Times;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** {@code /stats/summary}: one object with the usage of the node and all its pods. */
final class SummaryPage {
  private final CpuRates rates;
  private final Instant now;
  private final String time;
  private final Map<Resource, Capacity> capacities;

  SummaryPage(CpuRates rates, Instant now, Map<Resource, Capacity> capacities) {
    this.rates = rates;
    this.now = now;
    this.time = Times.seconds(now);
    this.capacities = Map.copyOf(capacities);
  }

  /** The page, with what each pod has written and with its volumes, by its uid. */
  String write(NodeStats node, List<PodStats> pods, Map<String, PodDiskUsage> writtenByUid,
      Map<String, List<MeasuredVolume>> volumesByUid) {
    var page = JsonNodeFactory.instance.objectNode();
    var about = page.putObject("node").put("nodeName", node.name()).put("startTime", Times.seconds(node.startedAt()));
    about.set("cpu", cpu(CpuRates.NODE, node.usage(), node.startedAt()));
    about.set("memory", memory(node.usage()).put("availableBytes", capacity(Resource.MEMORY).available()));
    about.putObject("swap").put("time", time).put("swapAvailableBytes", node.swap().available())
        .put("swapUsageBytes", node.swap().used());
    addIo(about, node.usage());
    about.set("network", network(node.interfaces()));
    about.set("fs", disk(Resource.DISK));
    about.putObject("runtime").set("imageFs", disk(Resource.IMAGE_DISK));
    var processes = capacity(Resource.PROCESSES);
    about.putObject("rlimit").put("time", time).put("maxpid", processes.capacity()).put("curproc", processes.used());
    var list = page.putArray("pods");
    for (var pod : pods) {
      var entry = pod(pod, writtenByUid.getOrDefault(pod.uid(), PodDiskUsage.NOTHING));
      volumesByUid.getOrDefault(pod.uid(), List.of())
          .forEach(volume -> entry.withArrayProperty("volume").add(volume(pod, volume)));
      list.add(entry);
    }
    return page.toString();
  }

  private static ObjectNode volume(PodStats pod, MeasuredVolume volume) {
    var about = JsonNodeFactory.instance.objectNode().put("time", Times.seconds(volume.stats().time()));
    volume.stats().bytes().ifPresent(bytes -> about.put("availableBytes", bytes.available())
        .put("capacityBytes", bytes.total()).put("usedBytes", bytes.used()));
    volume.stats().inodes().ifPresent(inodes -> about.put("inodesFree", inodes.available())
        .put("inodes", inodes.total()).put("inodesUsed", inodes.used()));
    about.put("name", volume.name());
    volume.claim().ifPresent(claim -> about.putObject("pvcRef").put("name", claim).put("namespace", pod.namespace()));
    return about;
  }

  private Capacity capacity(Resource resource) {
    return capacities.getOrDefault(resource, new Capacity(0, 0));
  }

  private ObjectNode pod(PodStats pod, PodDiskUsage diskUsage) {
    var started = PodStatsReader.time(pod.pod().path("status").path("startTime"));
    var about = JsonNodeFactory.instance.objectNode();
    about.putObject("podRef").put("name", pod.name()).put("namespace", pod.namespace()).put("uid", pod.uid());
    about.put("startTime", Times.seconds(started));
    var containers = about.putArray("containers");
    pod.containers().stream().filter(container -> !container.isSandbox()).forEach(container -> {
      var entry = containers.addObject().put("name", container.name())
          .put("startTime", Times.seconds(container.startedAt()));
      entry.set("cpu", cpu(container.id(), container.usage(), container.startedAt()));
      entry.set("memory", memory(container.usage()));
      entry.set("swap", swap(container.usage()));
      addIo(entry, container.usage());
      entry.set("rootfs", used(diskUsage.containers().getOrDefault(container.name(), Footprint.NONE)));
    });
    about.set("cpu", cpu(pod.uid(), pod.usage(), started));
    about.set("memory", memory(pod.usage()));
    about.set("swap", swap(pod.usage()));
    addIo(about, pod.usage());
    if (!pod.interfaces().isEmpty()) {
      about.set("network", network(pod.interfaces()));
    }
    about.set("ephemeral-storage", used(diskUsage.total()));
    about.putObject("process_stats").put("process_count", pod.usage().pids());
    return about;
  }

  private ObjectNode cpu(String id, Usage usage, Instant since) {
    return withStalls(usage, "cpu")
        .put("usageNanoCores", rates.rate(id, usage.cpuNanos(), since, now))
        .put("usageCoreNanoSeconds", usage.cpuNanos());
  }

  private ObjectNode memory(Usage usage) {
    var memory = usage.memory();
    var about = withStalls(usage, "memory");
    if (memory.limitBytes() > 0) {
      about.put("availableBytes", Math.max(0, memory.limitBytes() - memory.workingSetBytes()));
    }
    return about.put("usageBytes", memory.usageBytes()).put("workingSetBytes", memory.workingSetBytes())
        .put("rssBytes", memory.rssBytes()).put("pageFaults", memory.pageFaults())
        .put("majorPageFaults", memory.majorPageFaults());
  }

  private ObjectNode swap(Usage usage) {
    return JsonNodeFactory.instance.objectNode().put("time", time).put("swapUsageBytes", usage.memory().swapBytes());
  }

  private void addIo(ObjectNode about, Usage usage) {
    if (usage.stalls().containsKey("io")) {
      about.set("io", withStalls(usage, "io"));
    }
  }

  /** The beginning of a resource's statistics. */
  private ObjectNode withStalls(Usage usage, String resource) {
    var about = JsonNodeFactory.instance.objectNode().put("time", time);
    var stalls = usage.stalls().get(resource);
    if (stalls != null) {
      about.putObject("psi").<ObjectNode>set("full", share(stalls.full())).set("some", share(stalls.some()));
    }
    return about;
  }

  /** As in kubelet, the total is in the kernel's microseconds. */
  private static ObjectNode share(Stalls.Share share) {
    return JsonNodeFactory.instance.objectNode().put("total", share.totalMicros())
        .put("avg10", share.avg10()).put("avg60", share.avg60()).put("avg300", share.avg300());
  }

  /** The first interface is the default one, because it leads outside. */
  private ObjectNode network(List<NetworkStats> readings) {
    var about = JsonNodeFactory.instance.objectNode().put("time", time);
    readings.stream().limit(1).forEach(first -> describe(about, first));
    var list = about.putArray("interfaces");
    readings.forEach(reading -> describe(list.addObject(), reading));
    return about;
  }

  private static void describe(ObjectNode about, NetworkStats reading) {
    about.put("name", reading.name()).put("rxBytes", reading.received().bytes())
        .put("rxErrors", reading.received().errors()).put("txBytes", reading.sent().bytes())
        .put("txErrors", reading.sent().errors());
  }

  private ObjectNode disk(Resource resource) {
    var bytes = capacity(resource);
    var files = capacity(Resource.FILES);
    return JsonNodeFactory.instance.objectNode().put("time", time).put("availableBytes", bytes.available())
        .put("capacityBytes", bytes.capacity()).put("usedBytes", bytes.used()).put("inodesFree", files.available())
        .put("inodes", files.capacity()).put("inodesUsed", files.used());
  }

  private ObjectNode used(Footprint footprint) {
    return disk(Resource.DISK).put("usedBytes", footprint.bytes()).put("inodesUsed", footprint.files());
  }
}
