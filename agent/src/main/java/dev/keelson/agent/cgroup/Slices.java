package dev.keelson.agent.cgroup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates cgroups and sets their limits through systemd. Limits that are written to a slice's files directly would be
 * lost at the next {@code systemctl daemon-reload}.
 */
record Slices(GroupTree tree, SliceUnits units) implements GroupWriter {
  private static final long MICROS_PER_PERCENT = CpuUnits.PERIOD / 100;

  static Slices open(GroupTree tree, SliceUnits units) throws IOException {
    units.install(tree instanceof CgroupV2Tree);
    return new Slices(tree, units);
  }

  static String unit(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** The slice is started first: systemd forgets an inactive unit, and finds its properties only after a reload. */
  @Override
  public void prepare(String path, GroupLimits limits) throws IOException {
    if (!units.hasProperties(unit(path)) || !tree.exists(path)) {
      units.start(unit(path));
    }
    units.set(unit(path), properties(limits));
    tree.prepareExtras(path, limits);
  }

  private List<String> properties(GroupLimits limits) {
    var properties = new ArrayList<>(List.of("MemoryAccounting=yes", "TasksAccounting=yes",
        "MemoryMax=" + amount(limits.memoryBytes()), "TasksMax=" + amount(limits.pidsMax())));
    properties.addAll(tree instanceof CgroupV2Tree
        ? List.of("CPUWeight=" + CpuUnits.weight(limits.cpuShares()), "MemorySwapMax=0")
        : List.of("CPUShares=" + limits.cpuShares(), "CPUAccounting=yes"));
    if (limits.cpuQuota() != GroupLimits.NONE) {
      // systemd stores whole percents. runc rounds up too, and version 1 refuses a child's quota above its parent's.
      properties.add("CPUQuota=" + Math.ceilDiv(limits.cpuQuota(), MICROS_PER_PERCENT) + "%");
    }
    return properties;
  }

  private static String amount(long limit) {
    return limit == GroupLimits.NONE ? "infinity" : Long.toString(limit);
  }

  @Override
  public void remove(String path) throws IOException {
    if (!tree.processes(path).isEmpty()) {
      throw new IOException(unit(path) + " still has processes"); // stopping it would kill them
    }
    if (tree.exists(path) || units.hasProperties(unit(path))) {
      units.stop(unit(path));
    }
    tree.remove(path); // with version 1, runc has also created it in hierarchies that systemd does not manage
  }
}
