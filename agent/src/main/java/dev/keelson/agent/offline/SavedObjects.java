package dev.keelson.agent.offline;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.lifecycle.Report;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The saved state in memory, as JSON. Thread-safe. */
final class SavedObjects {
  /** The limit for the listed objects, and again for the {@link SavedReferences}. */
  static final int BYTES_MAX = 16 << 20;

  /** Namespaces are listed too, but only while there are network policies. */
  static final Set<ResourceType> REQUIRED = Set.of(ResourceTypes.PODS, ResourceTypes.NODES, ResourceTypes.SERVICES,
      ResourceTypes.ENDPOINT_SLICES, ResourceTypes.NETWORK_POLICIES);

  private static final Logger LOG = LoggerFactory.getLogger(SavedObjects.class);
  private static final byte[] NOTHING = new byte[0];

  private final String nodeName;
  private final Map<SavedKey, byte[]> listed = new HashMap<>();
  private final SavedReferences references = new SavedReferences();

  /** The newest status of each pod, which the API may never have received. */
  private final Map<ObjectKey, Report> reports = new HashMap<>();
  private long listedBytes;
  private boolean tooLarge;
  private boolean changed;

  SavedObjects(String nodeName) {
    this.nodeName = nodeName;
  }

  String nodeName() {
    return nodeName;
  }

  synchronized void load(Map<SavedKey, byte[]> entries) {
    entries.entrySet().stream().filter(entry -> !SavedReferences.isReference(entry.getKey()))
        .forEach(entry -> store(entry.getKey(), entry.getValue()));
    pods().forEach(references::use);
    entries.entrySet().stream().filter(entry -> SavedReferences.isReference(entry.getKey()))
        .forEach(entry -> references.put(entry.getKey(), entry.getValue()));
    changed = false;
  }

  /** Replaces all objects of a type with the result of a list request. */
  synchronized void replace(ResourceType type, List<ObjectNode> all) {
    var present = all.stream().map(object -> SavedKey.of(type, ObjectKey.of(object))).collect(Collectors.toSet());
    listed.keySet().stream().filter(key -> key.hasType(type) && !present.contains(key)).toList().forEach(this::remove);
    all.forEach(object -> put(type, object));
    store(SavedKey.listOf(type), NOTHING);
  }

  synchronized void put(ResourceType type, ObjectNode object) {
    if (tooLarge) {
      return;
    }
    if (type.equals(ResourceTypes.PODS)) {
      references.use(Pod.of(object));
    }
    store(SavedKey.of(type, ObjectKey.of(object)), SavedForm.encode(type, object));
  }

  private void store(SavedKey key, byte[] value) {
    if (tooLarge) {
      return;
    }
    var old = listed.put(key, value);
    listedBytes += value.length - (old == null ? 0 : old.length);
    if (!Arrays.equals(old, value)) {
      markChanged();
    }
    if (listedBytes > BYTES_MAX) {
      LOG.warn("This node will not start pods without an API server, because its pods and the cluster's nodes,"
          + " Services and network policies exceed {} MiB; the agent checks again when it restarts", BYTES_MAX >> 20);
      tooLarge = true;
      List.copyOf(listed.keySet()).forEach(this::remove);
    }
  }

  synchronized void remove(SavedKey key) {
    var old = listed.remove(key);
    if (old != null) {
      listedBytes -= old.length;
      markChanged();
    }
    if (key.hasType(ResourceTypes.PODS)) {
      references.release(key.object());
      reports.remove(key.object());
    }
  }

  synchronized void markOffline() {
    store(SavedKey.OFFLINE, NOTHING);
  }

  synchronized void putReference(SavedKey key, byte[] value) {
    if (references.put(key, value)) {
      markChanged();
    }
  }

  synchronized void reported(ObjectKey pod, Report report) {
    if (listed.containsKey(SavedKey.of(ResourceTypes.PODS, pod)) && !report.equals(reports.put(pod, report))) {
      markChanged();
    }
  }

  synchronized boolean hasReport(Pod pod) {
    return reports.containsKey(ObjectKey.of(pod));
  }

  /** Whether the entry is saved, or the fact that its object does not exist. */
  synchronized boolean knows(SavedKey key) {
    return listed.containsKey(key) || references.get(key).isPresent();
  }

  synchronized Optional<ObjectNode> find(SavedKey key) {
    return Optional.ofNullable(listed.get(key)).or(() -> references.get(key)).filter(json -> json.length > 0)
        .map(SavedForm::decode);
  }

  Optional<Node> node() {
    return find(SavedKey.of(ResourceTypes.NODES, ObjectKey.of(nodeName))).map(Node::of);
  }

  Optional<PersistentVolume> volumeOf(ObjectKey claim) {
    return find(SavedKey.of(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, claim))
        .map(found -> ObjectKey.of(PersistentVolumeClaim.of(found).spec().volumeName()))
        .flatMap(volume -> find(SavedKey.of(ResourceTypes.PERSISTENT_VOLUMES, volume))).map(PersistentVolume::of);
  }

  synchronized List<ObjectKey> claimsWithoutVolume() {
    return references.claims().stream().filter(claim -> volumeOf(claim).isEmpty()).toList();
  }

  /** Returns copies, sorted by name. */
  synchronized List<ObjectNode> list(ResourceType type) {
    return listed.entrySet().stream().filter(entry -> entry.getKey().hasType(type))
        .sorted(Comparator.comparing(entry -> entry.getKey().object()))
        .map(entry -> SavedForm.decode(entry.getValue())).toList();
  }

  /** Returns copies of the pods, with their newest statuses. */
  synchronized List<Pod> pods() {
    var pods = Pod.TYPE.views(list(ResourceTypes.PODS));
    pods.forEach(
        pod -> Optional.ofNullable(reports.get(ObjectKey.of(pod))).ifPresent(report -> SavedForm.apply(report, pod)));
    return pods;
  }

  /** Whether there is anything to start, and everything that the node's network needs. */
  synchronized boolean isUsable() {
    return REQUIRED.stream().map(SavedKey::listOf).allMatch(listed::containsKey) && node().isPresent()
        && listed.keySet().stream().anyMatch(key -> key.hasType(ResourceTypes.PODS));
  }

  synchronized void markChanged() {
    changed = true;
    notifyAll();
  }

  synchronized void awaitChange() throws InterruptedException {
    while (!changed) {
      wait();
    }
  }

  /** Returns the file's new content if it has changed since the last call. An unusable state has no entries. */
  synchronized Optional<Map<SavedKey, byte[]>> takeChange() {
    if (!changed) {
      return Optional.empty();
    }
    changed = false;
    var entries = new HashMap<>(references.prune());
    entries.putAll(listed);
    pods().forEach(
        pod -> entries.put(SavedKey.of(ResourceTypes.PODS, ObjectKey.of(pod)), SavedForm.encode(pod.tree())));
    return Optional.of(isUsable() ? entries : Map.of());
  }
}
