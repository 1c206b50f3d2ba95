package dev.keelson.agent.stats;

import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.cgroup.Usage;
import dev.keelson.agent.node.machine.ResourceMeter;
import dev.keelson.agent.server.StatsProvider;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;

/** Reads this node's statistics from cgroups and /proc. Thread-safe. */
public final class NodeStatsProvider implements StatsProvider {
  private static final Usage NO_USAGE =
      new Usage(0, new Usage.Memory(0, 0, 0, 0, 0, 0, 0, 0), new Usage.Throttling(0, 0, 0), 0, 0);

  private final NodeDescription facts;
  private final ResourceMeter gauge;
  private final PodCgroups cgroups;
  private final DiskUsage disk;
  private final Supplier<Collection<Pod>> pods;
  private final InstantSource clock;
  private final UsageHistory history;
  private final CpuRates rates;

  /**
   * Facts about the node that do not change.
   *
   * @param proc the kernel's {@code /proc}
   * @param startedAt when the agent was started
   */
  public record NodeDescription(String name, Path proc, long processors, long memoryBytes, Instant startedAt) {}

  /** Reads the node's CPU time so far, as the base of the first rate. The pods must include their status. */
  public NodeStatsProvider(NodeDescription facts, ResourceMeter gauge, PodCgroups cgroups, DiskUsage disk,
      Supplier<Collection<Pod>> pods, UsageHistory history, InstantSource clock) {
    this.facts = facts;
    this.gauge = gauge;
    this.cgroups = cgroups;
    this.disk = disk;
    this.pods = pods;
    this.history = history;
    this.clock = clock;
    this.rates = new CpuRates(cpuNanos(cgroups));
  }

  private static long cpuNanos(PodCgroups cgroups) {
    try {
      return cgroups.nodeUsage().orElse(NO_USAGE).cpuNanos();
    } catch (IOException unreadable) {
      return 0; // requests read the same files and report the error
    }
  }

  /** Builds the body of a response, and may read files for that. */
  private interface Renderer {
    String write(Instant now, List<PodSample> pods) throws IOException;
  }

  private String render(Renderer renderer) {
    try {
      return renderer.write(clock.instant(), new PodStatsReader(facts.proc(), cgroups).read(pods.get()));
    } catch (IOException unreadable) {
      throw new UncheckedIOException("failed to read pod statistics: " + unreadable.getMessage(), unreadable);
    }
  }

  @Override
  public String history() {
    return history.toJson();
  }

  @Override
  public String resource() {
    return render((now, readings) ->
        ResourceMetricsText.write(now, cgroups.nodeUsage().orElse(NO_USAGE), gauge.swap().used(), readings));
  }

  @Override
  public String cadvisor() {
    return render((now, readings) -> {
      var groups = new LinkedHashMap<String, Usage>();
      groups.put("/", cgroups.nodeUsage().orElse(NO_USAGE));
      groups.put(cgroups.top(), cgroups.usage().orElse(NO_USAGE));
      return CadvisorMetricsText.write(now, facts.processors(), facts.memoryBytes(), groups, readings);
    });
  }

  @Override
  public String summary() {
    return render((now, readings) -> {
      var objects = readings.stream().map(PodSample::pod).toList();
      var written = disk.written(objects);
      var writtenByUid = new HashMap<String, PodDiskUsage>();
      for (int i = 0; i < written.size(); i++) {
        writtenByUid.put(readings.get(i).uid(), written.get(i));
      }
      var node = new NodeSample(facts.name(), facts.startedAt(), cgroups.nodeUsage().orElse(NO_USAGE),
          InterfaceSample.of(facts.proc(), ProcessHandle.current().pid()), gauge.swap());
      rates.forgetOld(now);
      return new SummaryWriter(rates, now, gauge.read())
          .write(node, readings, writtenByUid, disk.volumes().measured(objects));
    });
  }
}
