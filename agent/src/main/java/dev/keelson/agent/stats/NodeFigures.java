package dev.keelson.agent.stats;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.cgroup.Usage;
import dev.keelson.agent.node.machine.Gauge;
import dev.keelson.agent.runtime.gc.DiskUse;
import dev.keelson.agent.runtime.gc.PodDiskUse;
import dev.keelson.agent.server.Figures;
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

/** The usage pages of this node. Any thread. */
public final class NodeFigures implements Figures {
  private static final Usage NOTHING =
      new Usage(0, new Usage.Memory(0, 0, 0, 0, 0, 0, 0), new Usage.Throttling(0, 0, 0), 0, 0);

  private final About about;
  private final Gauge gauge;
  private final PodCgroups cgroups;
  private final DiskUse disk;
  private final Supplier<Collection<ObjectNode>> pods;
  private final InstantSource clock;
  private final CpuRates rates;

  /**
   * What stays the same.
   *
   * @param proc the kernel's {@code /proc}
   * @param startedAt when this program was
   */
  public record About(String name, Path proc, long processors, long memoryBytes, Instant startedAt) {}

  /**
   * Reads only how much processor time the node has used before.
   *
   * @param pods those that are here, with their status
   */
  public NodeFigures(About about, Gauge gauge, PodCgroups cgroups, DiskUse disk,
      Supplier<Collection<ObjectNode>> pods, InstantSource clock) {
    this.about = about;
    this.gauge = gauge;
    this.cgroups = cgroups;
    this.disk = disk;
    this.pods = pods;
    this.clock = clock;
    this.rates = new CpuRates(cpuNanos(cgroups));
  }

  private static long cpuNanos(PodCgroups cgroups) {
    try {
      return cgroups.nodeUsage().orElse(NOTHING).cpuNanos();
    } catch (IOException unreadable) {
      return 0; // the pages read the same, and say what is wrong
    }
  }

  /** A page that reads files. */
  private interface Page {
    String write(Instant now, List<PodReading> pods) throws IOException;
  }

  private String page(Page page) {
    try {
      return page.write(clock.instant(), new PodReader(about.proc(), cgroups).read(pods.get()));
    } catch (IOException unreadable) {
      throw new UncheckedIOException("cannot read what pods use: " + unreadable.getMessage(), unreadable);
    }
  }

  @Override
  public String resource() {
    return page((now, readings) -> ResourcePage.write(now, cgroups.nodeUsage().orElse(NOTHING), readings));
  }

  @Override
  public String cadvisor() {
    return page((now, readings) -> {
      var groups = new LinkedHashMap<String, Usage>();
      groups.put("/", cgroups.nodeUsage().orElse(NOTHING));
      groups.put(cgroups.top(), cgroups.usage().orElse(NOTHING));
      return CadvisorPage.write(now, about.processors(), about.memoryBytes(), groups, readings);
    });
  }

  @Override
  public String summary() {
    return page((now, readings) -> {
      var written = disk.written(readings.stream().map(PodReading::pod).toList());
      var writtenByUid = new HashMap<String, PodDiskUse>();
      for (int i = 0; i < written.size(); i++) {
        writtenByUid.put(readings.get(i).uid(), written.get(i));
      }
      var node = new NodeReading(about.name(), about.startedAt(), cgroups.nodeUsage().orElse(NOTHING),
          NetworkReading.of(about.proc(), ProcessHandle.current().pid()));
      rates.forgetOld(now);
      return new SummaryPage(rates, now, gauge.read()).write(node, readings, writtenByUid);
    });
  }
}
