package dev.keelson.agent.cgroup;

import dev.keelson.agent.cgroup.Usage.Memory;
import dev.keelson.agent.cgroup.Usage.Throttling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Control groups version 1: a hierarchy for each controller.
 *
 * @param places the mount point of each controller; some controllers share one
 */
record CgroupV1Tree(Map<String, Path> places) implements GroupTree {
  /** The kernel's value for "no limit", rounded down to whole pages of up to 64 KB. */
  private static final long NO_MEMORY_LIMIT = Long.MAX_VALUE / 65_536 * 65_536;

  CgroupV1Tree {
    places = Map.copyOf(places);
  }

  @Override
  public void prepare(String path, GroupLimits limits) throws IOException {
    for (var root : new LinkedHashSet<>(places.values())) {
      Files.createDirectories(root.resolve(path));
    }
    var cpuset = places.get("cpuset");
    if (cpuset != null) {
      inheritCpuset(cpuset, path);
    }
    var cpu = group("cpu", path);
    ControlFiles.write(cpu, "cpu.shares", limits.cpuShares());
    if (limits.cpuQuota() != GroupLimits.NONE) {
      ControlFiles.write(cpu, "cpu.cfs_period_us", CpuUnits.PERIOD);
      ControlFiles.write(cpu, "cpu.cfs_quota_us", limits.cpuQuota());
    }
    if (limits.memoryBytes() != GroupLimits.NONE) {
      ControlFiles.write(group("memory", path), "memory.limit_in_bytes", limits.memoryBytes());
    }
    if (limits.pidsMax() != GroupLimits.NONE) {
      ControlFiles.write(group("pids", path), "pids.max", limits.pidsMax());
    }
    prepareExtras(path, limits);
  }

  @Override
  public void prepareExtras(String path, GroupLimits limits) throws IOException {
    // Version 1 cannot forbid swap without a memory limit. The groups of containers inherit this value.
    ControlFiles.writeIfPresent(group("memory", path), "memory.swappiness", 0);
    if (hasHugePages()) {
      HugePages.write(Files.createDirectories(group("hugetlb", path)), "limit_in_bytes", limits.hugePages());
    }
  }

  @Override
  public Map<String, String> containerFiles(String top) {
    return Map.of();
  }

  @Override
  public boolean hasHugePages() {
    return places.containsKey("hugetlb");
  }

  /** Copies the parent's cpuset, because a new cgroup has no CPUs and nothing could run in it. */
  private static void inheritCpuset(Path root, String path) throws IOException {
    var parent = root;
    for (var name : Path.of(path)) {
      var child = parent.resolve(name);
      for (var file : List.of("cpuset.cpus", "cpuset.mems")) {
        if (ControlFiles.text(child, file).isEmpty()) {
          ControlFiles.write(child, file, ControlFiles.text(parent, file));
        }
      }
      parent = child;
    }
  }

  private Path group(String controller, String path) {
    return Objects.requireNonNull(places.get(controller), controller).resolve(path);
  }

  @Override
  public void remove(String path) throws IOException {
    for (var root : new LinkedHashSet<>(places.values())) {
      ControlFiles.remove(root.resolve(path));
    }
  }

  @Override
  public Path directory(String path) {
    return group("memory", path);
  }

  @Override
  public boolean exists(String path) {
    return Files.isDirectory(group("memory", path));
  }

  @Override
  public Set<String> children(String path) throws IOException {
    return ControlFiles.children(group("memory", path));
  }

  @Override
  public Optional<Usage> usage(String path) throws IOException {
    if (!exists(path)) {
      return Optional.empty();
    }
    var cpu = ControlFiles.keyedValues(group("cpu", path), "cpu.stat");
    long nanos = places.containsKey("cpuacct") ? ControlFiles.number(group("cpuacct", path), "cpuacct.usage") : 0;
    var memory = memory(group("memory", path));
    var throttling = new Throttling(cpu.getOrDefault("nr_periods", 0L), cpu.getOrDefault("nr_throttled", 0L),
        cpu.getOrDefault("throttled_time", 0L));
    long kills = ControlFiles.keyedValues(group("memory", path), "memory.oom_control").getOrDefault("oom_kill", 0L);
    return Optional.of(
        new Usage(nanos, memory, throttling, ControlFiles.number(group("pids", path), "pids.current"), kills));
  }

  @Override
  public AppliedLimits appliedLimits(String path) throws IOException {
    var cpu = group("cpu", path);
    return AppliedLimits.of(ControlFiles.number(cpu, "cpu.cfs_quota_us"), ControlFiles.number(cpu, "cpu.cfs_period_us"),
        memoryLimit(group("memory", path)));
  }

  /** Returns 0 if there is no limit. */
  private static long memoryLimit(Path group) throws IOException {
    long limit = ControlFiles.number(group, "memory.limit_in_bytes");
    return limit >= NO_MEMORY_LIMIT ? 0 : limit;
  }

  @Override
  public IoStats ioStats(String path) throws IOException {
    if (!places.containsKey("blkio")) {
      return new IoStats(0, 0, 0, 0);
    }
    var bytes = ControlFiles.text(group("blkio", path), "blkio.throttle.io_service_bytes_recursive");
    var times = ControlFiles.text(group("blkio", path), "blkio.throttle.io_serviced_recursive");
    return new IoStats(sum(bytes, " Read "), sum(bytes, " Write "), sum(times, " Read "), sum(times, " Write "));
  }

  /** Sums over all disks, from lines such as {@code 254:0 Read 4096}. */
  private static long sum(String lines, String operation) {
    return lines.lines().filter(line -> line.contains(operation))
        .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1))).sum();
  }

  @Override
  public List<Long> processes(String path) throws IOException {
    return ControlFiles.processes(group("memory", path));
  }

  private static Memory memory(Path group) throws IOException {
    var stat = ControlFiles.keyedValues(group, "memory.stat");
    return new Memory(ControlFiles.number(group, "memory.usage_in_bytes"),
        stat.getOrDefault("total_inactive_file", 0L), stat.getOrDefault("total_rss", 0L),
        stat.getOrDefault("total_cache", 0L), stat.getOrDefault("total_pgfault", 0L),
        stat.getOrDefault("total_pgmajfault", 0L), memoryLimit(group),
        stat.getOrDefault("total_swap", 0L));
  }
}
