package dev.keelson.agent.cgroup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.Mount;
import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The control groups of pods: {@code kubepods/pod<uid>} for guaranteed pods, {@code kubepods/burstable/pod<uid>} and
 * {@code kubepods/besteffort/pod<uid>} for the others. Any thread; one lock guards the CPU shares of the QoS classes.
 */
public final class PodCgroups {
  static final String TOP = "kubepods";
  static final String POD = "pod";

  private final GroupTree tree;
  private final long podPidsMax;
  private final HugePages hugePages;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, Long> burstableMillis = new HashMap<>();

  private PodCgroups(GroupTree tree, long podPidsMax, HugePages hugePages) {
    this.tree = tree;
    this.hugePages = hugePages;
    this.podPidsMax = podPidsMax > 0 ? podPidsMax : GroupLimits.NONE;
  }

  /**
   * Finds the control groups of this program's namespace, and makes the tree.
   *
   * @param proc the kernel's {@code /proc}
   * @param allocatable of the node
   * @param memoryFree what is kept free besides, before pods are evicted
   * @param podPidsMax processes and threads of each pod; no limit unless it is positive
   */
  public static PodCgroups open(Path proc, Map<String, String> allocatable, Quantity memoryFree, long podPidsMax)
      throws IOException {
    return open(Mounts.tree(Mount.table(proc.resolve("self/mountinfo"))), allocatable, memoryFree, podPidsMax);
  }

  static PodCgroups open(GroupTree tree, Map<String, String> allocatable, Quantity memoryFree, long podPidsMax)
      throws IOException {
    var groups =
        new PodCgroups(tree, podPidsMax, HugePages.among(tree.hasHugePages() ? allocatable.keySet() : Set.of()));
    var cpu = Quantity.parse(allocatable.getOrDefault("cpu", "0"));
    var memory = Quantity.parse(allocatable.getOrDefault("memory", "0")).plus(memoryFree);
    tree.prepare(TOP, new GroupLimits(
        CpuShare.shares(cpu.milliValue()), GroupLimits.NONE, memory.value(), GroupLimits.NONE, Map.of()));
    tree.prepare(path(QosClass.BEST_EFFORT), GroupLimits.ofShares(CpuShare.SHARES_MIN));
    groups.shareBurstable();
    return groups;
  }

  /**
   * Makes a pod's group, if it is not there, with its limits.
   *
   * @return what a runtime takes for the parent of the pod's groups
   */
  public String prepare(ObjectNode pod) throws IOException {
    var quality = QosClass.of(pod);
    var uid = pod.path("metadata").path("uid").asText();
    var path = path(quality) + "/" + POD + uid;
    tree.prepare(path, PodLimits.of(pod, quality, podPidsMax, hugePages));
    if (quality == QosClass.BURSTABLE) {
      lock.lock();
      try {
        burstableMillis.put(uid, PodLimits.cpuMillis(pod));
        shareBurstable();
      } finally {
        lock.unlock();
      }
    }
    return "/" + path;
  }

  /** The limits of one of a pod's containers on this machine. */
  public ContainerResources resources(ObjectNode pod, JsonNode container, long machineMemoryBytes) {
    return ContainerResources.of(pod, container, machineMemoryBytes)
        .with(tree.containerFiles(TOP), hugePages.limits(Amounts.limits(container)));
  }

  /** Removes a pod's group; nothing of the pod may run any more. One that is not there is no failure. */
  public void remove(String podUid) throws IOException {
    for (var quality : QosClass.values()) {
      tree.remove(path(quality) + "/" + POD + podUid);
    }
    lock.lock();
    try {
      if (burstableMillis.remove(podUid) != null) {
        shareBurstable();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Of all pods that have a group, also those that this program has not made. */
  public Set<String> podUids() throws IOException {
    var uids = new HashSet<String>();
    for (var quality : QosClass.values()) {
      tree.children(path(quality)).stream().filter(name -> name.startsWith(POD))
          .forEach(name -> uids.add(name.substring(POD.length())));
    }
    return uids;
  }

  /** What all of this program's namespace uses: the whole node. */
  public Optional<Usage> nodeUsage() throws IOException {
    return tree.usage("");
  }

  /** What all pods use together. */
  public Optional<Usage> usage() throws IOException {
    return tree.usage(TOP);
  }

  /** Empty when the pod has no group. */
  public Optional<Usage> usage(ObjectNode pod) throws IOException {
    return tree.usage(path(pod));
  }

  /** The ids of a pod's containers, its sandbox's among them. */
  public Set<String> containerIds(ObjectNode pod) throws IOException {
    return tree.children(path(pod));
  }

  /** By the ids of a pod's containers, its sandbox's among them. */
  public Map<String, Usage> containerUsages(ObjectNode pod) throws IOException {
    var usages = new TreeMap<String, Usage>();
    for (var id : tree.children(path(pod))) {
      tree.usage(path(pod) + "/" + id).ifPresent(usage -> usages.put(id, usage));
    }
    return usages;
  }

  /** Of one container of a pod, or of its sandbox. */
  public Transfers transfers(ObjectNode pod, String containerId) throws IOException {
    return tree.transfers(path(pod) + "/" + containerId);
  }

  /** Any process of a pod, which sees the pod's network; empty when none runs. */
  public Optional<Long> process(ObjectNode pod) throws IOException {
    for (var id : tree.children(path(pod))) {
      var processes = tree.processes(path(pod) + "/" + id);
      if (!processes.isEmpty()) {
        return Optional.of(processes.getFirst());
      }
    }
    return Optional.empty();
  }

  /** What a runtime takes for the parent of a pod's groups. */
  public String parent(ObjectNode pod) {
    return "/" + path(pod);
  }

  private static String path(ObjectNode pod) {
    return path(QosClass.of(pod)) + "/" + POD + pod.path("metadata").path("uid").asText();
  }

  private static String path(QosClass quality) {
    return quality.directory().isEmpty() ? TOP : TOP + "/" + quality.directory();
  }

  /** All burstable pods together have as much as each has asked for. */
  private void shareBurstable() throws IOException {
    long millis = burstableMillis.values().stream().mapToLong(Long::longValue).sum();
    tree.prepare(path(QosClass.BURSTABLE), GroupLimits.ofShares(CpuShare.shares(millis)));
  }
}
