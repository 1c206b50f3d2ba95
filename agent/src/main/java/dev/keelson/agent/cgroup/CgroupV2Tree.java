package dev.keelson.agent.cgroup;

import dev.keelson.agent.cgroup.Usage.Memory;
import dev.keelson.agent.cgroup.Usage.Throttling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Control groups version 2: one hierarchy for all controllers. */
record CgroupV2Tree(Path root) implements GroupTree {
  private static final long NANOS_PER_MICRO = 1_000;
  private static final String SWAP = "memory.swap.max";
  private static final String OOM_GROUP = "memory.oom.group";

  /** The cgroup to which the root's processes are moved. A cgroup that delegates controllers must have none. */
  private static final String LEAF_GROUP = "system";

  @Override
  public void prepare(String path, GroupLimits limits) throws IOException {
    vacateRoot();
    enableControllers(path, _ -> true);
    var group = root.resolve(path);
    ControlFiles.write(group, "cpu.weight", CpuUnits.weight(limits.cpuShares()));
    if (limits.cpuQuota() != GroupLimits.NONE) {
      ControlFiles.write(group, "cpu.max", limits.cpuQuota() + " " + CpuUnits.PERIOD);
    }
    if (limits.memoryBytes() != GroupLimits.NONE) {
      ControlFiles.write(group, "memory.max", limits.memoryBytes());
    }
    if (limits.pidsMax() != GroupLimits.NONE) {
      ControlFiles.write(group, "pids.max", limits.pidsMax());
    }
    ControlFiles.writeIfPresent(group, SWAP, 0);
    HugePages.write(group, "max", limits.hugePages());
  }

  @Override
  public void prepareExtras(String path, GroupLimits limits) throws IOException {
    if (!limits.hugePages().isEmpty() && hasHugePages()) {
      enableControllers(path, "hugetlb"::equals);
      HugePages.write(root.resolve(path), "max", limits.hugePages());
    }
  }

  /** As kubelet does: running out of memory kills the whole container, and containers get no swap. */
  @Override
  public Map<String, String> containerFiles(String top) {
    return Files.exists(root.resolve(top).resolve(SWAP)) ? Map.of(OOM_GROUP, "1", SWAP, "0") : Map.of(OOM_GROUP, "1");
  }

  @Override
  public boolean hasHugePages() throws IOException {
    return ControlFiles.words(root, "cgroup.controllers").contains("hugetlb");
  }

  /** Creates a group, and enables controllers for it in all groups above it. */
  private void enableControllers(String path, Predicate<String> wanted) throws IOException {
    var parent = root;
    for (var name : Path.of(path)) {
      var missing = ControlFiles.words(parent, "cgroup.controllers");
      missing.removeAll(ControlFiles.words(parent, "cgroup.subtree_control"));
      missing.removeIf(wanted.negate());
      if (!missing.isEmpty()) {
        var group = parent;
        enable(group, missing, change -> ControlFiles.write(group, "cgroup.subtree_control", change));
      }
      parent = Files.createDirectories(parent.resolve(name));
    }
  }

  /** Writes to the file {@code cgroup.subtree_control} of a group. */
  interface SubtreeControl {
    void write(String change) throws IOException;
  }

  /** Enables controllers, one by one if the kernel rejects the list: pods can do without most of them. */
  static void enable(Path group, Set<String> controllers, SubtreeControl control) throws IOException {
    try {
      control.write(controllers.stream().map(controller -> "+" + controller).collect(Collectors.joining(" ")));
    } catch (IOException _) {
      for (var controller : controllers) {
        try {
          control.write("+" + controller);
        } catch (IOException refused) {
          if (CgroupCheck.REQUIRED.contains(controller)) {
            throw new IOException("cannot enable the " + controller + " cgroup controller in " + group + " ("
                + refused.getMessage() + "): " + (controller.equals("cpu") ? "stop real-time processes, and " : "")
                + "make sure that the agent runs as root and may write there", refused);
          }
        }
      }
    }
  }

  /** Moves the root's processes to {@link #LEAF_GROUP}, except in the machine's real root, which has no cgroup.type. */
  private void vacateRoot() throws IOException {
    if (!Files.exists(root.resolve("cgroup.type"))) {
      return;
    }
    var processes = ControlFiles.text(root, "cgroup.procs").lines().toList();
    if (!processes.isEmpty()) {
      var leaf = Files.createDirectories(root.resolve(LEAF_GROUP));
      for (var process : processes) {
        try {
          ControlFiles.write(leaf, "cgroup.procs", process);
        } catch (IOException ended) {
          // The process has exited. If it still exists, enabling the controllers fails with a message.
        }
      }
    }
  }

  @Override
  public void remove(String path) throws IOException {
    ControlFiles.remove(root.resolve(path));
  }

  @Override
  public Path directory(String path) {
    return root.resolve(path);
  }

  @Override
  public boolean exists(String path) {
    return Files.isDirectory(root.resolve(path));
  }

  @Override
  public Set<String> children(String path) throws IOException {
    return ControlFiles.children(root.resolve(path));
  }

  @Override
  public Optional<Usage> usage(String path) throws IOException {
    var group = root.resolve(path);
    if (!Files.isDirectory(group)) {
      return Optional.empty();
    }
    var cpu = ControlFiles.keyedValues(group, "cpu.stat");
    var throttling = new Throttling(cpu.getOrDefault("nr_periods", 0L), cpu.getOrDefault("nr_throttled", 0L),
        cpu.getOrDefault("throttled_usec", 0L) * NANOS_PER_MICRO);
    return Optional.of(new Usage(cpu.getOrDefault("usage_usec", 0L) * NANOS_PER_MICRO, memory(group), throttling,
        ControlFiles.number(group, "pids.current"),
        ControlFiles.keyedValues(group, "memory.events").getOrDefault("oom_kill", 0L), PressureStalls.read(group)));
  }

  @Override
  public AppliedLimits appliedLimits(String path) throws IOException {
    var group = root.resolve(path);
    var cpu = ControlFiles.text(group, "cpu.max").split(" ", -1);
    long memory = ControlFiles.number(group, "memory.max");
    return cpu.length < 2 || cpu[0].equals("max") ? AppliedLimits.of(0, 0, memory)
        : AppliedLimits.of(Long.parseLong(cpu[0]), Long.parseLong(cpu[1]), memory);
  }

  @Override
  public IoStats ioStats(String path) throws IOException {
    var lines = ControlFiles.text(root.resolve(path), "io.stat");
    return new IoStats(sum(lines, "rbytes="), sum(lines, "wbytes="), sum(lines, "rios="), sum(lines, "wios="));
  }

  /** Sums over all disks, from lines such as {@code 254:0 rbytes=4096 wbytes=0 rios=1 …}. */
  private static long sum(String lines, String field) {
    return Stream.of(lines.split("\\s+", -1)).filter(word -> word.startsWith(field))
        .mapToLong(word -> Long.parseLong(word.substring(field.length()))).sum();
  }

  @Override
  public List<Long> processes(String path) throws IOException {
    return ControlFiles.processes(root.resolve(path));
  }

  private static Memory memory(Path group) throws IOException {
    var stat = ControlFiles.keyedValues(group, "memory.stat");
    long anonymous = stat.getOrDefault("anon", 0L);
    long files = stat.getOrDefault("file", 0L);
    // The root group of a machine has no memory.current.
    var current = ControlFiles.text(group, "memory.current");
    return new Memory(current.isEmpty() ? anonymous + files : Long.parseLong(current),
        stat.getOrDefault("inactive_file", 0L), anonymous, files, stat.getOrDefault("pgfault", 0L),
        stat.getOrDefault("pgmajfault", 0L), ControlFiles.number(group, "memory.max"),
        ControlFiles.number(group, "memory.swap.current"));
  }
}
