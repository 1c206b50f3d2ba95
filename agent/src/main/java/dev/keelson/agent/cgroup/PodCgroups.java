package dev.keelson.agent.cgroup;

import dev.keelson.base.file.Mount;
import dev.keelson.orchestrator.pod.QosClass;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Creates, resizes and removes the cgroups of pods: {@code kubepods/pod<uid>} for guaranteed pods,
 * {@code kubepods/burstable/pod<uid>} and {@code kubepods/besteffort/pod<uid>} for the others, or the slices of
 * {@link CgroupDriver#SYSTEMD}. Thread-safe: one lock guards the CPU shares of the QoS classes.
 */
public final class PodCgroups {
  private final GroupTree tree;
  private final GroupWriter writer;
  private final CgroupDriver driver;
  private final long podPidsMax;
  private final HugePages hugePages;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, Long> burstableMillis = new HashMap<>();
  private final OomKills oomKills = new OomKills();

  private PodCgroups(GroupTree tree, GroupWriter writer, CgroupDriver driver, long podPidsMax, HugePages hugePages) {
    this.tree = tree;
    this.writer = writer;
    this.driver = driver;
    this.hugePages = hugePages;
    this.podPidsMax = podPidsMax > 0 ? podPidsMax : GroupLimits.NONE;
  }

  /**
   * Finds the control groups of the agent's namespace, and creates the tree with the cgroupfs driver.
   *
   * @param proc the kernel's {@code /proc}
   * @param allocatable the node's allocatable resources; {@code pid}, if present, limits the processes of all pods
   *     together
   * @param evictionThreshold the eviction threshold, which is added to the allocatable memory
   * @param podPidsMax processes and threads of each pod; no limit unless it is positive
   */
  public static PodCgroups open(Path proc, Map<String, String> allocatable, Quantity evictionThreshold, long podPidsMax)
      throws IOException {
    return open(CgroupMounts.tree(Mount.readTable(proc.resolve("self/mountinfo"))), allocatable, evictionThreshold,
        podPidsMax);
  }

  /** Like {@link #open(Path, Map, Quantity, long)}, but with the systemd driver. */
  public static PodCgroups openSlices(Path proc, Map<String, String> allocatable, Quantity evictionThreshold,
      long podPidsMax) throws IOException {
    var tree = CgroupMounts.tree(Mount.readTable(proc.resolve("self/mountinfo")));
    return open(tree, Slices.open(tree, SliceUnits.SYSTEM), CgroupDriver.SYSTEMD, allocatable, evictionThreshold,
        podPidsMax);
  }

  static PodCgroups open(GroupTree tree, Map<String, String> allocatable, Quantity evictionThreshold, long podPidsMax)
      throws IOException {
    return open(tree, tree, CgroupDriver.CGROUPFS, allocatable, evictionThreshold, podPidsMax);
  }

  static PodCgroups open(GroupTree tree, GroupWriter writer, CgroupDriver driver, Map<String, String> allocatable,
      Quantity evictionThreshold, long podPidsMax) throws IOException {
    var hugePages = HugePages.among(tree.hasHugePages() ? allocatable.keySet() : Set.of());
    var groups = new PodCgroups(tree, writer, driver, podPidsMax, hugePages);
    long pids = Optional.ofNullable(allocatable.get("pid")).map(Long::parseLong).orElse(GroupLimits.NONE);
    var cpu = Quantity.parse(allocatable.getOrDefault("cpu", "0"));
    var memory = Quantity.parse(allocatable.getOrDefault("memory", "0")).plus(evictionThreshold);
    writer.prepare(driver.top(), new GroupLimits(
        CpuUnits.shares(cpu.milliValue()), GroupLimits.NONE, memory.value(), pids, Map.of()));
    writer.prepare(driver.path(QosClass.BEST_EFFORT), GroupLimits.ofShares(CpuUnits.SHARES_MIN));
    groups.updateBurstableShares();
    return groups;
  }

  /**
   * Creates a pod's cgroup if it does not exist, and sets its limits. A cgroup with containers keeps CPU and memory
   * limits that are higher, because only {@link #resize} may lower them.
   *
   * @return the cgroup parent for the container runtime
   */
  public String prepare(Pod pod) throws IOException {
    var path = path(pod);
    raiseLimits(pod);
    if (losesOomKills()) {
      oomKills.track(pod.uid(), tree.usage(path).map(Usage::oomKills).orElse(0L));
    }
    return "/" + path;
  }

  /** Raises the limits of a pod's cgroup to the pod's size. If it has containers, none is lowered. */
  public void raiseLimits(Pod pod) throws IOException {
    var path = path(pod);
    write(pod, tree.children(path).isEmpty() ? limits(pod) : limits(pod).atLeast(tree.appliedLimits(path)));
  }

  /** Sets the limits of a pod's cgroup to the pod's size. Its containers' limits must not be higher. */
  public void resize(Pod pod) throws IOException {
    write(pod, limits(pod));
  }

  private GroupLimits limits(Pod pod) {
    return PodLimits.of(pod, QosClass.of(pod.spec()), podPidsMax, hugePages);
  }

  private void write(Pod pod, GroupLimits limits) throws IOException {
    writer.prepare(path(pod), limits);
    if (QosClass.of(pod.spec()) == QosClass.BURSTABLE) {
      lock.lock();
      try {
        burstableMillis.put(pod.uid(), PodLimits.cpuMillis(pod));
        updateBurstableShares();
      } finally {
        lock.unlock();
      }
    }
  }

  /** Whether a container's cgroup has other CPU or memory limits. False without a cgroup, as in a VM. */
  public boolean differs(Pod pod, String containerId, ContainerResources resources) throws IOException {
    return appliedLimits(pod, containerId).filter(present -> !present.match(resources)).isPresent();
  }

  /** Returns a container's new resources with only their decreases applied; empty if no limit decreases. */
  public Optional<ContainerResources> decreases(Pod pod, String containerId, ContainerResources resources)
      throws IOException {
    return appliedLimits(pod, containerId).flatMap(present -> present.decreases(resources));
  }

  private Optional<AppliedLimits> appliedLimits(Pod pod, String containerId) throws IOException {
    var group = containerGroups(pod).get(containerId);
    return group == null ? Optional.empty() : Optional.of(tree.appliedLimits(group.substring(1)));
  }

  /** Returns the limits of one of a pod's containers on this machine. */
  public ContainerResources resources(Pod pod, Container container, long machineMemoryBytes) {
    return ContainerResources.of(pod, container, machineMemoryBytes)
        .with(tree.containerFiles(driver.top()), hugePages.limits(ContainerResources.limits(pod, container)));
  }

  /** Whether {@link OomKills} is needed and usable. With cgroup v1, a group's count excludes its children. */
  private boolean losesOomKills() {
    return driver == CgroupDriver.SYSTEMD && tree instanceof CgroupV2Tree;
  }

  /**
   * Whether the kernel killed a container for lack of memory, where the runtime may have missed that. Must be called
   * for each container that died of SIGKILL, so that no kill is attributed to a later one.
   */
  public boolean wasOomKilled(Pod pod, String container, String id) {
    if (!losesOomKills()) {
      return false;
    }
    try {
      long kills = usage(pod).map(Usage::oomKills).orElse(0L);
      for (var other : containerUsages(pod).entrySet()) {
        kills -= other.getKey().equals(id) ? 0 : other.getValue().oomKills();
      }
      return oomKills.attribute(pod.uid(), container, id, kills);
    } catch (IOException _) {
      return false; // a group was removed meanwhile; the runtime's reason stands
    }
  }

  /** Removes a pod's group; its processes must have exited. Does nothing if the group does not exist. */
  public void remove(String podUid) throws IOException {
    for (var qosClass : QosClass.values()) {
      writer.remove(driver.path(qosClass, podUid));
    }
    oomKills.forget(podUid);
    lock.lock();
    try {
      if (burstableMillis.remove(podUid) != null) {
        updateBurstableShares();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns the UIDs of all pods that have a cgroup, even one that the agent did not create. */
  public Set<String> podUids() throws IOException {
    var uids = new HashSet<String>();
    for (var qosClass : QosClass.values()) {
      tree.children(driver.path(qosClass)).forEach(name -> driver.podUid(qosClass, name).ifPresent(uids::add));
    }
    return uids;
  }

  /** Returns the usage of the root cgroup, which is that of the whole node. */
  public Optional<Usage> nodeUsage() throws IOException {
    return tree.usage("");
  }

  /** Returns the usage of all pods together. */
  public Optional<Usage> usage() throws IOException {
    return tree.usage(driver.top());
  }

  /** Returns empty if the pod has no cgroup. */
  public Optional<Usage> usage(Pod pod) throws IOException {
    return tree.usage(path(pod));
  }

  /** Returns the usage of one of the {@link #containerGroups}; empty if it is gone. */
  public Optional<Usage> usage(String group) throws IOException {
    return tree.usage(group.substring(1));
  }

  /** Returns the IDs of a pod's containers and sandbox. */
  public Set<String> containerIds(Pod pod) throws IOException {
    return containerGroups(pod).keySet();
  }

  /** Returns the usage of a pod's containers and sandbox, by ID. */
  public Map<String, Usage> containerUsages(Pod pod) throws IOException {
    var usages = new TreeMap<String, Usage>();
    for (var group : containerGroups(pod).entrySet()) {
      usage(group.getValue()).ifPresent(usage -> usages.put(group.getKey(), usage));
    }
    return usages;
  }

  /** Returns the absolute cgroup paths of a pod's containers and sandbox, by ID. */
  public Map<String, String> containerGroups(Pod pod) throws IOException {
    var groups = new TreeMap<String, String>();
    var path = path(pod);
    for (var name : tree.children(path)) {
      driver.containerId(name).ifPresent(id -> groups.put(id, "/" + path + "/" + name));
    }
    return groups;
  }

  /** Returns the disk I/O of one of the {@link #containerGroups}. */
  public IoStats ioStats(String group) throws IOException {
    return tree.ioStats(group.substring(1));
  }

  /** Returns a PID in the pod's network namespace; empty if no container runs. */
  public Optional<Long> anyPid(Pod pod) throws IOException {
    for (var group : containerGroups(pod).values()) {
      var processes = tree.processes(group.substring(1));
      if (!processes.isEmpty()) {
        return Optional.of(processes.getFirst());
      }
    }
    return Optional.empty();
  }

  public CgroupDriver driver() {
    return driver;
  }

  /** Returns the absolute path of the parent cgroup of all pods. */
  public String top() {
    return "/" + driver.top();
  }

  public String parent(Pod pod) {
    return "/" + path(pod);
  }

  /** Returns the directory below which the kernel lists all processes of the pod. It need not exist. */
  public Path directory(Pod pod) {
    return tree.directory(path(pod));
  }

  /** Like {@link #kill(Path)}, for a pod of which only the uid is known. */
  public void kill(String podUid) throws IOException {
    for (var qos : QosClass.values()) {
      kill(tree.directory(driver.path(qos, podUid)));
    }
  }

  /** Sends SIGKILL to the processes in a pod's {@link #directory}. */
  public static void kill(Path directory) throws IOException {
    ControlFiles.processes(directory).stream().filter(pid -> pid > 1)
        .forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
    Freezer.thaw(directory); // with version 1, a process that a backup has frozen cannot exit
  }

  /** Returns the PIDs in a pod's {@link #directory}. */
  public static List<Long> processes(Path directory) throws IOException {
    return ControlFiles.processes(directory);
  }

  private String path(Pod pod) {
    return driver.path(QosClass.of(pod.spec()), pod.uid());
  }

  /** Sets the CPU shares of the Burstable cgroup to the sum of its pods' requests. */
  private void updateBurstableShares() throws IOException {
    long millis = burstableMillis.values().stream().mapToLong(Long::longValue).sum();
    writer.prepare(driver.path(QosClass.BURSTABLE), GroupLimits.ofShares(CpuUnits.shares(millis)));
  }
}
