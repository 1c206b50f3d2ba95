package dev.keelson.agent.csi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import dev.keelson.orchestrator.types.storage.v1.CSINode;
import dev.keelson.orchestrator.types.storage.v1.CSINodeDriver;
import dev.keelson.orchestrator.volume.AzureVolumes;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Performs one update of the objects that list a node's drivers: the CSINode, and the Node's labels and annotations.
 * Used under the lock of {@link NodeReporter}.
 */
final class DriverRecords {
  private static final String NODE_IDS = "csi.volume.kubernetes.io/nodeid";

  private final ApiClient client;
  private final ObjectKey key;
  private Node node;
  private CSINode csiNode;

  /** Reads both objects, and creates the CSINode if it is missing. */
  DriverRecords(ApiClient client, String name) {
    this.client = client;
    this.key = ObjectKey.of(name);
    this.node = client.get(Node.TYPE, key);
    this.csiNode = ensureCsiNode(client, node);
  }

  private static CSINode ensureCsiNode(ApiClient client, Node node) {
    var key = ObjectKey.of(node);
    var plugins = String.join(",", AzureVolumes.PLUGINS);
    var found = client.find(CSINode.TYPE, key).orElse(null);
    if (found != null && found.metadata().ownerReferences().stream().anyMatch(each -> each.uid().equals(node.uid()))) {
      if (found.annotation(AzureVolumes.MIGRATED_PLUGINS).equals(plugins)) {
        return found;
      }
      VolumeAnnotations.put(found, AzureVolumes.MIGRATED_PLUGINS, plugins);
      return client.update(CSINode.TYPE, found);
    }
    if (found != null) { // It belongs to an earlier Node of this name and may be garbage-collected at any time.
      client.deleteIfExists(CSINode.TYPE, key, Deletion.defaults().ifUid(found.uid()));
    }
    var fresh = CSINode.empty();
    fresh.editMetadata().setName(key.name()).editOwnerReferences()
        .add(OwnerReference.empty().setApiVersion("v1").setKind("Node").setName(key.name()).setUid(node.uid()));
    VolumeAnnotations.put(fresh, AzureVolumes.MIGRATED_PLUGINS, plugins);
    fresh.editSpec().setDrivers(List.of());
    return client.create(CSINode.TYPE, "", fresh);
  }

  /** Returns the Node's fields that these records depend on. A change requires writing the records again. */
  static List<String> watchedFields(Node node) {
    return List.of(node.uid(), node.annotation(NODE_IDS));
  }

  /**
   * Writes each driver separately, so that an invalid driver does not block the others.
   *
   * @param keep whether to keep the entry of a driver that is not in {@code drivers}
   * @return the error for each driver that could not be written
   */
  Map<String, String> write(Collection<DriverInfo> drivers, Predicate<String> keep) {
    var refusals = new HashMap<String, String>();
    for (var driver : drivers) {
      install(driver).ifPresent(reason -> refusals.put(driver.name(), reason));
    }
    var names = drivers.stream().map(DriverInfo::name).toList();
    var entries = entries();
    if (entries.keySet().removeIf(name -> !names.contains(name) && !keep.test(name))) {
      store(entries);
    }
    annotate();
    return refusals;
  }

  Set<String> listed() {
    return entries().keySet();
  }

  private Optional<String> install(DriverInfo driver) {
    var body = Node.empty();
    for (var label : driver.topology().entrySet()) {
      var present = node.metadata().labels().get(label.getKey());
      if (present == null) {
        body.editMetadata().editLabels().put(label.getKey(), label.getValue());
      } else if (!present.equals(label.getValue())) {
        return Optional.of(("detected topology value collision: driver reported \"%s\":\"%s\" but existing label is"
            + " \"%1$s\":\"%s\"").formatted(label.getKey(), label.getValue(), present));
      }
    }
    try {
      if (!body.isEmpty()) { // first, because provisioners expect a label for each key in the CSINode
        node = client.patch(Node.TYPE, key, Patch.merge(body));
      }
      put(driver);
      return Optional.empty();
    } catch (Refusal refused) {
      if (refused.reason() != Reason.INVALID && refused.reason() != Reason.FORBIDDEN) {
        throw refused;
      }
      return Optional.of("cannot record the driver in the Node and its CSINode: " + refused.getMessage());
    }
  }

  private void put(DriverInfo driver) {
    var entries = entries();
    var entry = driver.entry();
    var former = entries.put(driver.name(), entry);
    if (former != null && fields(former).equals(fields(entry))) {
      return;
    }
    try {
      store(entries);
    } catch (Refusal refused) {
      if (former == null || refused.reason() != Reason.INVALID) {
        throw refused;
      }
      var others = new TreeMap<>(entries); // An entry is immutable, but it can be removed and added.
      others.remove(driver.name());
      store(others);
      store(entries);
    }
  }

  /** Returns the fields to compare. Whole entries may differ, because servers write an absent list as null. */
  private static List<Object> fields(CSINodeDriver entry) {
    return List.of(entry.nodeID(), entry.topologyKeys(), entry.allocatable().count());
  }

  private Map<String, CSINodeDriver> entries() {
    var entries = new TreeMap<String, CSINodeDriver>();
    csiNode.spec().drivers().forEach(entry -> entries.put(entry.name(), entry));
    return entries;
  }

  private void store(Map<String, CSINodeDriver> entries) {
    var next = csiNode.copy();
    next.editSpec().setDrivers(entries.values());
    csiNode = client.update(CSINode.TYPE, next);
  }

  /** Sets the node IDs, and the annotation that attaching requires, which a Node created by others lacks. */
  private void annotate() {
    var ids = JsonNodeFactory.instance.objectNode();
    entries().forEach((name, entry) -> ids.put(name, entry.nodeID()));
    var text = ids.isEmpty() ? "" : ids.toString();
    if (!node.annotation(NODE_IDS).equals(text) || !node.annotation(VolumeAnnotations.MANAGED_ATTACH).equals("true")) {
      var body = Node.empty();
      var annotations = body.editMetadata().editAnnotations();
      annotations.put(VolumeAnnotations.MANAGED_ATTACH, "true");
      if (text.isEmpty()) {
        annotations.putNull(NODE_IDS);
      } else {
        annotations.put(NODE_IDS, text);
      }
      node = client.patch(Node.TYPE, key, Patch.merge(body));
    }
  }
}
