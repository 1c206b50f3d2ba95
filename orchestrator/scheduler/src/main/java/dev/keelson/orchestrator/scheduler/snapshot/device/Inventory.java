package dev.keelson.orchestrator.scheduler.snapshot.device;

import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.types.resource.v1.ResourceSlice;
import dev.keelson.orchestrator.types.resource.v1.ResourceSliceSpec;
import dev.keelson.orchestrator.value.Quantity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The devices that can be allocated: those of pools whose newest generation is complete and consistent. Immutable. */
public final class Inventory {
  /** The key for devices and pools that are not tied to a single node. */
  private static final String NO_SINGLE_NODE = "";

  private final Map<DeviceId, PoolDevice> devices = new HashMap<>();
  private final Map<Supply, Quantity> counters = new HashMap<>();
  private final Map<String, List<PoolDevice>> byNode = new HashMap<>();
  private final Map<String, List<UnusablePool>> unusable = new HashMap<>();

  private record UnusablePool(NodeScope reach, String problem) {}

  public Inventory(List<ResourceSlice> slices) {
    var pools = new TreeMap<String, List<ResourceSliceSpec>>();
    slices.stream().sorted(Comparator.comparing(ResourceSlice::name)).map(ResourceSlice::spec).forEach(spec ->
        pools.computeIfAbsent(spec.driver() + "/" + spec.pool().name(), _ -> new ArrayList<>()).add(spec));
    pools.forEach(this::addByNode);
  }

  /** Adds a pool. A node's complete slices form their own pool, so another node cannot override them. */
  private void addByNode(String pool, List<ResourceSliceSpec> specs) {
    var specsByNode = new TreeMap<String, List<ResourceSliceSpec>>();
    specs.forEach(spec -> specsByNode.computeIfAbsent(nodeName(spec), _ -> new ArrayList<>()).add(spec));
    if (specsByNode.containsKey(NO_SINGLE_NODE)) {
      specsByNode.clear(); // a device could otherwise be offered twice on a node
    }
    specsByNode.values().removeIf(own -> !isComplete(newest(own)));
    specsByNode.values().forEach(own -> add(pool, newest(own)));
    var rest = specs.stream().filter(spec -> !specsByNode.containsKey(nodeName(spec))).toList();
    if (!rest.isEmpty()) {
      add(pool, newest(rest));
    }
  }

  private static String nodeName(ResourceSliceSpec spec) {
    return spec.nodeName().orElse(NO_SINGLE_NODE);
  }

  private static List<ResourceSliceSpec> newest(List<ResourceSliceSpec> specs) {
    long newest = specs.stream().mapToLong(spec -> spec.pool().generation()).max().orElseThrow();
    return specs.stream().filter(spec -> spec.pool().generation() == newest).toList();
  }

  private static boolean isComplete(List<ResourceSliceSpec> specs) {
    return specs.size() == specs.getFirst().pool().resourceSliceCount();
  }

  private void add(String pool, List<ResourceSliceSpec> specs) {
    var members = new ArrayList<PoolDevice>();
    var shared = new HashMap<Supply, Quantity>();
    var sets = new HashSet<String>();
    boolean valid = true;
    for (var spec : specs) {
      spec.devices().forEach(device -> members.add(new PoolDevice(spec, device)));
      for (var set : spec.sharedCounters()) {
        valid &= sets.add(set.name());
        shared.putAll(PoolDevice.counters(spec, set.name(), set.counters()));
      }
    }
    valid &= members.stream().map(PoolDevice::id).distinct().count() == members.size()
        && members.stream().allMatch(device -> shared.keySet().containsAll(device.counters().keySet()));
    boolean complete = isComplete(specs);
    if (complete && valid) {
      counters.putAll(shared);
      for (var device : members) {
        devices.put(device.id(), device);
        byNode.computeIfAbsent(device.reach().node(), _ -> new ArrayList<>()).add(device);
      }
      return;
    }
    var problem = "resource pool " + pool + (complete ? " is currently invalid" : " is currently being updated");
    var sliceReaches = specs.stream().filter(spec -> !spec.perDeviceNodeSelection().orElse(false))
        .map(spec -> NodeScope.of(spec.nodeName(), spec.nodeSelector()));
    Stream.concat(sliceReaches, members.stream().map(PoolDevice::reach)).distinct().forEach(reach ->
        unusable.computeIfAbsent(reach.node(), _ -> new ArrayList<>()).add(new UnusablePool(reach, problem)));
  }

  /** Returns a node's devices in search order: those without binding conditions first, then local before shared. */
  public List<PoolDevice> on(NodeFacts node) {
    return candidatesFor(byNode, node).filter(device -> device.reach().includes(node))
        .sorted(Comparator.comparing(device -> !device.fields().bindingConditions().isEmpty())).toList();
  }

  /** Describes a pool of the node whose devices {@link #on} leaves out, if there is one. */
  public Optional<String> unusablePool(NodeFacts node) {
    return candidatesFor(unusable, node).filter(pool -> pool.reach().includes(node)).map(UnusablePool::problem)
        .findFirst();
  }

  private static <T> Stream<T> candidatesFor(Map<String, List<T>> all, NodeFacts node) {
    return Stream.of(node.name(), NO_SINGLE_NODE).flatMap(key -> all.getOrDefault(key, List.of()).stream());
  }

  Optional<PoolDevice> device(DeviceId id) {
    return Optional.ofNullable(devices.get(id));
  }

  Quantity total(Supply counter) {
    return counters.getOrDefault(counter, Quantity.ZERO);
  }
}
