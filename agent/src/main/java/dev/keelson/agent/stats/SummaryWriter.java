package dev.keelson.agent.stats;

import dev.keelson.agent.cgroup.PressureStalls;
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
final class SummaryWriter {
  private final CpuRates rates;
  private final Instant now;
  private final Map<Resource, Capacity> capacities;

  SummaryWriter(CpuRates rates, Instant now, Map<Resource, Capacity> capacities) {
    this.rates = rates;
    this.now = now;
    this.capacities = Map.copyOf(capacities);
  }

  String write(NodeSample node, List<PodSample> pods, Map<String, PodDiskUsage> writtenByUid,
      Map<String, List<MeasuredVolume>> volumesByUid) {
    var summary = Summary.empty();
    var result = summary.editNode().setNodeName(node.name()).setStartTime(node.startedAt())
        .setCpu(cpu(CpuRates.NODE, node.usage(), node.startedAt()))
        .setMemory(memory(node.usage()).setAvailableBytes(capacity(Resource.MEMORY).available()));
    result.editSwap().setTime(now).setSwapAvailableBytes(node.swap().available()).setSwapUsageBytes(node.swap().used());
    result.setIo(io(node.usage())).setNetwork(network(node.interfaces())).setFs(disk(Resource.DISK));
    result.editRuntime().setImageFs(disk(Resource.IMAGE_DISK));
    var processes = capacity(Resource.PROCESSES);
    result.editRlimit().setTime(now).setMaxpid(processes.capacity()).setCurproc(processes.used());
    var list = summary.editPods();
    for (var pod : pods) {
      var entry = pod(pod, writtenByUid.getOrDefault(pod.uid(), PodDiskUsage.NOTHING));
      volumesByUid.getOrDefault(pod.uid(), List.of())
          .forEach(volume -> entry.editVolume().add(volume(pod, volume)));
      list.add(entry);
    }
    return summary.toString();
  }

  private static VolumeStats volume(PodSample pod, MeasuredVolume volume) {
    var result = VolumeStats.empty().setTime(volume.stats().time());
    volume.stats().bytes().ifPresent(bytes -> result.setAvailableBytes(bytes.available())
        .setCapacityBytes(bytes.total()).setUsedBytes(bytes.used()));
    volume.stats().inodes().ifPresent(inodes -> result.setInodesFree(inodes.available())
        .setInodes(inodes.total()).setInodesUsed(inodes.used()));
    result.setName(volume.name());
    volume.claim().ifPresent(claim -> result.editPvcRef().setName(claim).setNamespace(pod.namespace()));
    return result;
  }

  private Capacity capacity(Resource resource) {
    return capacities.getOrDefault(resource, new Capacity(0, 0));
  }

  private PodStats pod(PodSample pod, PodDiskUsage diskUsage) {
    var started = pod.pod().status().startTime().orElse(Instant.EPOCH);
    var result = PodStats.empty();
    result.editPodRef().setName(pod.name()).setNamespace(pod.namespace()).setUid(pod.uid());
    result.setStartTime(started);
    var containers = result.editContainers();
    pod.containers().stream().filter(container -> !container.isSandbox()).forEach(container ->
        containers.add(ContainerStats.empty().setName(container.name()).setStartTime(container.startedAt())
            .setCpu(cpu(container.id(), container.usage(), container.startedAt()))
            .setMemory(memory(container.usage())).setSwap(swap(container.usage())).setIo(io(container.usage()))
            .setRootfs(used(diskUsage.containers().getOrDefault(container.name(), Footprint.NONE)))));
    result.setCpu(cpu(pod.uid(), pod.usage(), started)).setMemory(memory(pod.usage())).setSwap(swap(pod.usage()))
        .setIo(io(pod.usage()));
    if (!pod.interfaces().isEmpty()) {
      result.setNetwork(network(pod.interfaces()));
    }
    result.setEphemeralStorage(used(diskUsage.total()));
    result.editProcessStats().setProcessCount(pod.usage().pids());
    return result;
  }

  private CPUStats cpu(String id, Usage usage, Instant since) {
    return CPUStats.empty().setTime(now).setPsi(stalls(usage, "cpu"))
        .setUsageNanoCores(rates.rate(id, usage.cpuNanos(), since, now))
        .setUsageCoreNanoSeconds(usage.cpuNanos());
  }

  private MemoryStats memory(Usage usage) {
    var memory = usage.memory();
    var result = MemoryStats.empty().setTime(now).setPsi(stalls(usage, "memory"));
    if (memory.limitBytes() > 0) {
      result.setAvailableBytes(Math.max(0, memory.limitBytes() - memory.workingSetBytes()));
    }
    return result.setUsageBytes(memory.usageBytes()).setWorkingSetBytes(memory.workingSetBytes())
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
  private static PSIData share(PressureStalls.Share share) {
    return PSIData.empty().setTotal(share.totalMicros())
        .setAvg10(share.avg10()).setAvg60(share.avg60()).setAvg300(share.avg300());
  }

  /** Reports the first interface as the default one. */
  private NetworkStats network(List<InterfaceSample> readings) {
    var result = NetworkStats.empty().setTime(now);
    readings.stream().limit(1).forEach(first -> describe(result.asInterfaceStats(), first));
    return result.setInterfaces(readings.stream().map(reading -> describe(InterfaceStats.empty(), reading)).toList());
  }

  private static InterfaceStats describe(InterfaceStats result, InterfaceSample reading) {
    return result.setName(reading.name()).setRxBytes(reading.received().bytes())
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
