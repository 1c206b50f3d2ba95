package dev.keelson.orchestrator.client.informer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The cached objects of a resource, without their managedFields. They may be older than those on the server. They are
 * shared and frozen, so change a {@code deepCopy}. Thread-safe.
 */
public interface Indexer {
  Optional<ObjectNode> get(ObjectKey key);

  /** Returns all objects, in no particular order. */
  List<ObjectNode> all();

  List<ObjectNode> inNamespace(String namespace);

  default int size() {
    return all().size();
  }

  /** Returns the objects of a namespace that have all these labels. */
  default List<ObjectNode> labelled(String namespace, Map<String, String> labels) {
    var selector = LabelSelector.ofLabels(labels);
    return inNamespace(namespace).stream().filter(object -> selector.matches(Labels.of(object))).toList();
  }

  /** Returns the Services of a namespace whose selector is not empty and matches these labels. */
  default List<ObjectNode> selecting(String namespace, Map<String, String> labels) {
    return inNamespace(namespace).stream().filter(service -> Labels.selects(service, labels)).toList();
  }

  default boolean hasUid(String uid) {
    return all().stream().anyMatch(object -> ApiObject.of(object).uid().equals(uid));
  }

  List<ObjectNode> controlledBy(String ownerUid);

  /** Returns the objects of a namespace that have no controller. */
  default List<ObjectNode> orphansIn(String namespace) {
    return inNamespace(namespace).stream().filter(object -> ApiObject.of(object).controller().isEmpty()).toList();
  }

  /** Returns the objects with any owner reference to this UID. */
  default List<ObjectNode> ownedBy(String ownerUid) {
    return all().stream().filter(object -> ApiObject.of(object).metadata().ownerReferences().stream()
        .anyMatch(owner -> owner.uid().equals(ownerUid))).toList();
  }

  /** Returns the pods whose {@code spec.nodeName} is this node. */
  default List<ObjectNode> onNode(String node) {
    return all().stream().filter(object -> Pod.of(object).spec().nodeName().equals(node)).toList();
  }
}
