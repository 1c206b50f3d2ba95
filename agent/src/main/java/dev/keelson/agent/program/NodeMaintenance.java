package dev.keelson.agent.program;

import dev.keelson.agent.eviction.Evictor;
import dev.keelson.agent.eviction.LocalNodeView;
import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.node.NodeEvents;
import dev.keelson.agent.node.Pressure;
import dev.keelson.agent.node.machine.LinuxMachine;
import dev.keelson.agent.node.machine.MachinePaths;
import dev.keelson.agent.node.machine.ResourceMeter;
import dev.keelson.agent.runtime.PodNode;
import dev.keelson.agent.runtime.RuntimePods;
import dev.keelson.agent.runtime.container.PodDependencies;
import dev.keelson.agent.runtime.gc.GarbageCollectionSettings;
import dev.keelson.agent.runtime.gc.GarbageCollector;
import dev.keelson.agent.runtime.gc.RuntimeContents;
import dev.keelson.agent.server.StatsProvider;
import dev.keelson.agent.stats.DiskUsage;
import dev.keelson.agent.stats.NodeStatsProvider;
import dev.keelson.agent.stats.UsageHistory;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.serving.lifecycle.Closer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Starts garbage collection, eviction and usage statistics. The thread "start" calls it. */
final class NodeMaintenance {
  private final AgentSettings settings;
  private final PodDependencies podDependencies;
  private final RuntimePods runtimePods;
  private final RuntimeContents runtimeContents;
  private final ResourceMeter gauge;

  NodeMaintenance(AgentSettings settings, PodDependencies podDependencies, RuntimePods runtimePods,
      RuntimeContents runtimeContents) {
    this.settings = settings;
    this.podDependencies = podDependencies;
    this.runtimePods = runtimePods;
    this.runtimeContents = runtimeContents;
    this.gauge = new ResourceMeter(MachinePaths.DEFAULT, new NativeLinux(), settings.data(),
        NodeDisks.images(podDependencies.cri(), settings.data()));
  }

  /**
   * Starts garbage collection and eviction. Every pod of the API must be known.
   *
   * @param onPressure is called with the resources that are short, whenever they change
   */
  void start(PodNode node, Path logs, EventRecorder events, Consumer<Set<Pressure>> onPressure, Closer parts,
      AgentMetrics metrics) {
    var disks = new NodeDisks(onPressure);
    var garbageCollector = parts.add(GarbageCollector.start(
        runtimeContents, podDependencies.cgroups(), gauge, this::podUids, gcSettings(logs),
        disks.logs(logs, settings, events), ForwardClock.SYSTEM));
    var dependencies =
        new LocalNodeView(gauge, podDependencies.cgroups(), disk(), garbageCollector, this::running);
    Consumer<String> reclaiming = resource -> events.record(NodeEvents.reference(settings.name()), EventType.WARNING,
        "EvictionThresholdMet", "Attempting to reclaim " + resource);
    var evictor = parts.add(Evictor.start(dependencies, settings.limits().eviction(), node::evict, reclaiming,
        disks::setEvictionPressures, ForwardClock.SYSTEM));
    metrics.add(evictor::metrics);
  }

  /** Starts only log rotation, which is safe while pods are unknown. */
  GarbageCollector rotateLogs(Path logs) {
    return GarbageCollector.rotateLogs(
        runtimeContents, podDependencies.cgroups(), gauge, gcSettings(logs), ForwardClock.SYSTEM);
  }

  private GarbageCollectionSettings gcSettings(Path logs) {
    return settings.containers().options().gcSettings(logs, settings.data().resolve("reserve"));
  }

  StatsProvider stats(LinuxMachine machine, Closer parts) {
    var about = new NodeStatsProvider.NodeDescription(
        settings.name(), MachinePaths.DEFAULT.proc(), machine.processors(), machine.memoryBytes(),
        ForwardClock.SYSTEM.instant());
    var cgroups = podDependencies.cgroups();
    var history = parts.add(UsageHistory.start(cgroups::nodeUsage, ForwardClock.SYSTEM));
    return new NodeStatsProvider(about, gauge, cgroups, disk(), runtimePods::pods, history, ForwardClock.SYSTEM);
  }

  private DiskUsage disk() {
    return new DiskUsage(podDependencies.volumes(), runtimeContents);
  }

  private Set<String> podUids() {
    return runtimePods.pods().stream().map(Pod::uid).collect(Collectors.toSet());
  }

  private Collection<Pod> running() {
    return runtimePods.pods().stream().filter(pod -> !PodPhases.isTerminal(pod)).toList();
  }
}
