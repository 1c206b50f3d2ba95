package dev.keelson.agent.stats;

import dev.keelson.agent.cgroup.Stalls;
import dev.keelson.agent.cgroup.Usage;
import dev.keelson.agent.linux.Footprint;
import dev.keelson.agent.node.machine.Capacity;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.agent.volume.MeasuredVolume;
import dev.keelson.orchestrator.types.stats.v1alpha1.CPUStats;
import dev.keelson.orchestrator.types.stats.v1alpha1.ContainerStats;
import dev.keelson.orchestrator.types.stats.v1alpha1.FsStats;
import dev.keelson.orchestrator.types.stats.v1alpha1.IOStats;
import dev.keelson.orchestrator.types.stats.v1alpha1.InterfaceStats;
import dev.keelson.orchestrator.types.stats.v1alpha1.MemoryStats;
import dev.keelson.orchestrator.types.stats.v1alpha1.NetworkStats;
import dev.keelson.orchestrator.types.stats.v1alpha1.PSIData;
import dev.keelson.orchestrator.types.stats.v1alpha1.PSIStats;
import dev.keelson.orchestrator.types.stats.v1alpha1.PodStats;
import dev.keelson.orchestrator.types.stats.v1alpha1.Summary;
import dev.keelson.orchestrator.types.stats.v1alpha1.SwapStats;
import dev.keelson.orchestrator.types.stats.v1alpha1.VolumeStats;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Writes {@code /stats/summary}: one object with the usage of the node and all its pods. */
final class SummaryPage {
  private final CpuRates rates;
  private final Instant now;
  private final Map<Resource, Capacity> capacities;

  SummaryPage(CpuRates rates, Instant now, Map<Resource, Capacity> capacities) {
    this.rates = rates;
    this.now = now;
    this.capacities = Map.copyOf(capacities);
  }

  String write(NodeSample node, List<PodSample> pods, Map<String, PodDiskUsage> writtenByUid,
      Map<String, List<MeasuredVolume>> volumesByUid) {
    var page = Summary.empty();
    var about = page.editNode().setNodeName(node.name()).setStartTime(node.startedAt())
        .setCpu(cpu(CpuRates.NODE, node.usage(), node.startedAt()))
        .setMemory(memory(node.usage()).setAvailableBytes(capacity(Resource.MEMORY).available()));
    about.editSwap().setTime(now).setSwapAvailableBytes(node.swap().available()).setSwapUsageBytes(node.swap().used());
    about.setIo(io(node.usage())).setNetwork(network(node.interfaces())).setFs(disk(Resource.DISK));
    about.editRuntime().setImageFs(disk(Resource.IMAGE_DISK));
    var processes = capacity(Resource.PROCESSES);
    about.editRlimit().setTime(now).setMaxpid(processes.capacity()).setCurproc(processes.used());
    var list = page.editPods();
    for (var pod : pods) {
      var entry = pod(pod, writtenByUid.getOrDefault(pod.uid(), PodDiskUsage.NOTHING));
      volumesByUid.getOrDefault(pod.uid(), List.of())
          .forEach(volume -> entry.editVolume().add(volume(pod, volume)));
      list.add(entry);
    }
    return page.toString();
  }

  private static VolumeStats volume(PodSample pod, MeasuredVolume volume) {
    var about = VolumeStats.empty().setTime(volume.stats().time());
    volume.stats().bytes().ifPresent(bytes -> about.setAvailableBytes(bytes.available())
        .setCapacityBytes(bytes.total()).setUsedBytes(bytes.used()));
    volume.stats().inodes().ifPresent(inodes -> about.setInodesFree(inodes.available())
        .setInodes(inodes.total()).setInodesUsed(inodes.used()));
    about.setName(volume.name());
    volume.claim().ifPresent(claim -> about.editPvcRef().setName(claim).setNamespace(pod.namespace()));
    return about;
  }

  private Capacity capacity(Resource resource) {
    return capacities.getOrDefault(resource, new Capacity(0, 0));
  }

  private PodStats pod(PodSample pod, PodDiskUsage diskUsage) {
    var started = pod.pod().status().startTime().orElse(Instant.EPOCH);
    var about = PodStats.empty();
    about.editPodRef().setName(pod.name()).setNamespace(pod.namespace()).setUid(pod.uid());
    about.setStartTime(started);
    var containers = about.editContainers();
    pod.containers().stream().filter(container -> !container.isSandbox()).forEach(container ->
        containers.add(ContainerStats.empty().setName(container.name()).setStartTime(container.startedAt())
            .setCpu(cpu(container.id(), container.usage(), container.startedAt()))
            .setMemory(memory(container.usage())).setSwap(swap(container.usage())).setIo(io(container.usage()))
            .setRootfs(used(diskUsage.containers().getOrDefault(container.name(), Footprint.NONE)))));
    about.setCpu(cpu(pod.uid(), pod.usage(), started)).setMemory(memory(pod.usage())).setSwap(swap(pod.usage()))
        .setIo(io(pod.usage()));
    if (!pod.interfaces().isEmpty()) {
      about.setNetwork(network(pod.interfaces()));
    }
    about.setEphemeralStorage(used(diskUsage.total()));
    about.editProcessStats().setProcessCount(pod.usage().pids());
    return about;
  }

  private CPUStats cpu(String id, Usage usage, Instant since) {
    return CPUStats.empty().setTime(now).setPsi(stalls(usage, "cpu"))
        .setUsageNanoCores(rates.rate(id, usage.cpuNanos(), since, now))
        .setUsageCoreNanoSeconds(usage.cpuNanos());
  }

  private MemoryStats memory(Usage usage) {
    var memory = usage.memory();
    var about = MemoryStats.empty().setTime(now).setPsi(stalls(usage, "memory"));
    if (memory.limitBytes() > 0) {
      about.setAvailableBytes(Math.max(0, memory.limitBytes() - memory.workingSetBytes()));
    }
    return about.setUsageBytes(memory.usageBytes()).setWorkingSetBytes(memory.workingSetBytes())
        .setRssBytes(memory.rssBytes()).setPageFaults(memory.pageFaults())
        .setMajorPageFaults(memory.majorPageFaults());
  }

  private SwapStats swap(Usage usage) {
    return SwapStats.empty().setTime(now).setSwapUsageBytes(usage.memory().swapBytes());
  }

  private IOStats io(Usage usage) {
    var stalls = stalls(usage, "io");
    return stalls.isPresent() ? IOStats.empty().setTime(now).setPsi(stalls) : IOStats.ABSENT;
  }

  private static PSIStats stalls(Usage usage, String resource) {
    var stalls = usage.stalls().get(resource);
    return stalls == null ? PSIStats.ABSENT
        : PSIStats.empty().setFull(share(stalls.full())).setSome(share(stalls.some()));
  }

  /** As in kubelet, the total is in the kernel's microseconds. */
  private static PSIData share(Stalls.Share share) {
    return PSIData.empty().setTotal(share.totalMicros())
        .setAvg10(share.avg10()).setAvg60(share.avg60()).setAvg300(share.avg300());
  }

  /** Reports the first interface as the default one. */
  private NetworkStats network(List<InterfaceSample> readings) {
    var about = NetworkStats.empty().setTime(now);
    readings.stream().limit(1).forEach(first -> describe(about.asInterfaceStats(), first));
    return about.setInterfaces(readings.stream().map(reading -> describe(InterfaceStats.empty(), reading)).toList());
  }

  private static InterfaceStats describe(InterfaceStats about, InterfaceSample reading) {
    return about.setName(reading.name()).setRxBytes(reading.received().bytes())
        .setRxErrors(reading.received().errors()).setTxBytes(reading.sent().bytes())
        .setTxErrors(reading.sent().errors());
  }

  private FsStats disk(Resource resource) {
    var bytes = capacity(resource);
    var files = capacity(Resource.FILES);
    return FsStats.empty().setTime(now).setAvailableBytes(bytes.available())
        .setCapacityBytes(bytes.capacity()).setUsedBytes(bytes.used()).setInodesFree(files.available())
        .setInodes(files.capacity()).setInodesUsed(files.used());
  }

  private FsStats used(Footprint footprint) {
    return disk(Resource.DISK).setUsedBytes(footprint.bytes()).setInodesUsed(footprint.files());
  }
}
