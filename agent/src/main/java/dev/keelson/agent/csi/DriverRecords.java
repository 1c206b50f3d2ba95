package dev.keelson.agent.csi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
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

/** One update of the objects that list a node's drivers: the CSINode, and the Node's labels and annotations. */
final class DriverRecords {
  private static final String NODE_IDS = "csi.volume.kubernetes.io/nodeid";

  private final ApiClient client;
  private final ObjectKey key;
  private ObjectNode node;
  private ObjectNode csiNode;

  /** Reads both objects, and creates the CSINode if it is missing. */
  DriverRecords(ApiClient client, String name) {
    this.client = client;
    this.key = ObjectKey.of(name);
    this.node = client.get(ResourceTypes.NODES, key);
    this.csiNode = ownCsiNode(client, node);
  }

  private static ObjectNode ownCsiNode(ApiClient client, ObjectNode node) {
    var key = ObjectKey.of(node);
    var plugins = String.join(",", AzureVolumes.PLUGINS);
    var found = client.find(ResourceTypes.CSI_NODES, key).orElse(null);
    if (found != null && found.at("/metadata/ownerReferences").findValuesAsText("uid").contains(Metadata.uid(node))) {
      if (VolumeAnnotations.get(found, AzureVolumes.MIGRATED_PLUGINS).equals(plugins)) {
        return found;
      }
      VolumeAnnotations.put(found, AzureVolumes.MIGRATED_PLUGINS, plugins);
      return client.update(ResourceTypes.CSI_NODES, found);
    }
    if (found != null) { // of an earlier Node with this name, so the garbage collector may delete it at any time
      client.deleteIfThere(ResourceTypes.CSI_NODES, key, Deletion.usual().ifUid(Metadata.uid(found)));
    }
    var fresh = JsonNodeFactory.instance.objectNode();
    fresh.putObject("metadata").put("name", key.name()).putArray("ownerReferences").addObject()
        .put("apiVersion", "v1").put("kind", "Node").put("name", key.name()).put("uid", Metadata.uid(node));
    VolumeAnnotations.put(fresh, AzureVolumes.MIGRATED_PLUGINS, plugins);
    fresh.putObject("spec").putArray("drivers");
    return client.create(ResourceTypes.CSI_NODES, "", fresh);
  }

  /** The part of a Node that these records depend on. If it changes, they have to be written again. */
  static List<String> basis(JsonNode node) {
    return List.of(Metadata.uid(node), VolumeAnnotations.get(node, NODE_IDS));
  }

  /**
   * Writes each driver by itself, so that an invalid one keeps no other out.
   *
   * @param keep whether the entry of a driver that is not among these stays
   * @return by driver, why it could not be written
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

  /** The drivers that the CSINode lists. */
  Set<String> listed() {
    return entries().keySet();
  }

  private Optional<String> install(DriverInfo driver) {
    var body = JsonNodeFactory.instance.objectNode();
    for (var label : driver.topology().entrySet()) {
      var present = node.path("metadata").path("labels").path(label.getKey());
      if (!present.isTextual()) {
        body.withObject("/metadata/labels").put(label.getKey(), label.getValue());
      } else if (!present.asText().equals(label.getValue())) {
        return Optional.of(("detected topology value collision: driver reported \"%s\":\"%s\" but existing label is"
            + " \"%1$s\":\"%s\"").formatted(label.getKey(), label.getValue(), present.asText()));
      }
    }
    try {
      if (!body.isEmpty()) { // first, because provisioners expect a label for each key in the CSINode
        node = client.patch(ResourceTypes.NODES, key, Patch.merge(body));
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

  /** Servers write an absent list as null. */
  private static List<Object> fields(JsonNode entry) {
    return List.of(entry.path("nodeID").asText(), entry.path("topologyKeys").valueStream().toList(),
        entry.path("allocatable").path("count").asLong(-1));
  }

  private Map<String, JsonNode> entries() {
    var entries = new TreeMap<String, JsonNode>();
    csiNode.path("spec").path("drivers").forEach(entry -> entries.put(entry.path("name").asText(), entry));
    return entries;
  }

  private void store(Map<String, JsonNode> entries) {
    var next = csiNode.deepCopy();
    next.withObjectProperty("spec").putArray("drivers").addAll(entries.values());
    csiNode = client.update(ResourceTypes.CSI_NODES, next);
  }

  /** A Node that somebody else has created lacks the annotation without which no volume is attached to it. */
  private void annotate() {
    var ids = JsonNodeFactory.instance.objectNode();
    entries().forEach((name, entry) -> ids.set(name, entry.path("nodeID")));
    var text = ids.isEmpty() ? "" : ids.toString();
    if (!VolumeAnnotations.get(node, NODE_IDS).equals(text)
        || !VolumeAnnotations.get(node, VolumeAnnotations.MANAGED_ATTACH).equals("true")) {
      var body = JsonNodeFactory.instance.objectNode();
      body.withObject("/metadata/annotations").put(VolumeAnnotations.MANAGED_ATTACH, "true")
          .put(NODE_IDS, text.isEmpty() ? null : text);
      node = client.patch(ResourceTypes.NODES, key, Patch.merge(body));
    }
  }
}
