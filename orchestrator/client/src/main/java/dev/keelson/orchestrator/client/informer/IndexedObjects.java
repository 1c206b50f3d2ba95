package dev.keelson.orchestrator.client.informer;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import dev.keelson.orchestrator.view.ListView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The objects of an informer with their indexes. Thread-safe. */
final class IndexedObjects implements Indexer {
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<ObjectKey, CachedObject> byKey = new HashMap<>();
  private final Map<String, Map<ObjectKey, CachedObject>> byNamespace = new HashMap<>();
  private final Map<String, Map<ObjectKey, CachedObject>> byOwner = new HashMap<>();
  private final Map<String, Map<ObjectKey, CachedObject>> byNode = new HashMap<>();
  private final LazyIndex byLabel = new LazyIndex(byKey, Labels::of, ObjectKey::namespace);
  private final LazyIndex bySelector = new LazyIndex(byKey, Labels::selector, ObjectKey::namespace);
  private final LazyIndex byUid = new LazyIndex(byKey, object -> Map.of("", ApiObject.of(object).uid()), _ -> "");
  private final LazyIndex orphans = new LazyIndex(byKey,
      object -> ApiObject.of(object).controller().isEmpty() ? Map.of("", "") : Map.of(), ObjectKey::namespace);

  /** Returns the previous object. */
  Optional<ObjectNode> put(ObjectNode object) {
    return locked(() -> {
      var key = key(object);
      var cached = CachedObject.of(key, object);
      var before = Optional.ofNullable(byKey.put(key, cached)).map(CachedObject::object);
      before.filter(old -> !hasSameOwnersAndNode(old, object)).ifPresent(old -> unlink(key, old));
      byNamespace.computeIfAbsent(key.namespace(), _ -> new HashMap<>()).put(key, cached);
      references(object).forEach(owner -> byOwner.computeIfAbsent(owner.uid(), _ -> new HashMap<>()).put(key, cached));
      var node = node(object);
      if (!node.isEmpty()) {
        byNode.computeIfAbsent(node, _ -> new HashMap<>()).put(key, cached);
      }
      updateLazyIndexes(key, before, Optional.of(object));
      return before;
    });
  }

  /** Returns the previous object. */
  Optional<ObjectNode> remove(ObjectKey key) {
    return locked(() -> {
      var before = Optional.ofNullable(byKey.remove(key)).map(CachedObject::object);
      before.ifPresent(old -> {
        removeFrom(byNamespace, key.namespace(), key);
        unlink(key, old);
      });
      updateLazyIndexes(key, before, Optional.empty());
      return before;
    });
  }

  private void updateLazyIndexes(ObjectKey key, Optional<ObjectNode> before, Optional<ObjectNode> after) {
    byLabel.changed(key, before, after);
    bySelector.changed(key, before, after);
    byUid.changed(key, before, after);
    orphans.changed(key, before, after);
  }

  private static boolean hasSameOwnersAndNode(ObjectNode one, ObjectNode other) {
    return references(one).json().equals(references(other).json()) && node(one).equals(node(other));
  }

  private void unlink(ObjectKey key, ObjectNode old) {
    references(old).forEach(owner -> removeFrom(byOwner, owner.uid(), key));
    removeFrom(byNode, node(old), key);
  }

  List<ObjectKey> keys() {
    return locked(() -> List.copyOf(byKey.keySet()));
  }

  @Override
  public Optional<ObjectNode> get(ObjectKey key) {
    return locked(() -> Optional.ofNullable(byKey.get(key)).map(CachedObject::object));
  }

  @Override
  public List<ObjectNode> all() {
    return locked(() -> objects(byKey));
  }

  @Override
  public List<ObjectNode> inNamespace(String namespace) {
    return of(byNamespace, namespace);
  }

  @Override
  public int size() {
    return locked(byKey::size);
  }

  @Override
  public List<ObjectNode> labelled(String namespace, Map<String, String> labels) {
    if (labels.isEmpty()) {
      return inNamespace(namespace);
    }
    var candidates = locked(() -> objects(labels.entrySet().stream()
        .map(label -> byLabel.find(namespace, label.getKey(), label.getValue()))
        .min(Comparator.comparingInt(Set::size)).orElseThrow().stream()));
    var selector = LabelSelector.ofLabels(labels);
    return candidates.stream().filter(object -> selector.matches(Labels.of(object))).toList();
  }

  @Override
  public List<ObjectNode> selecting(String namespace, Map<String, String> labels) {
    var candidates = locked(() -> objects(labels.entrySet().stream()
        .flatMap(label -> bySelector.find(namespace, label.getKey(), label.getValue()).stream()).distinct()));
    return candidates.stream().filter(service -> Labels.selects(service, labels)).toList();
  }

  @Override
  public boolean hasUid(String uid) {
    return locked(() -> !byUid.find("", "", uid).isEmpty());
  }

  @Override
  public List<ObjectNode> controlledBy(String ownerUid) {
    var owned = ownedBy(ownerUid);
    var controlled = new ArrayList<ObjectNode>(owned.size());
    JsonNode last = MissingNode.getInstance();
    boolean controls = false;
    for (var object : owned) {
      var references = references(object);
      if (!references.json().equals(last)) { // the pods of a template usually share one instance
        last = references.json();
        controls = references.stream()
            .anyMatch(owner -> owner.controller().orElse(false) && owner.uid().equals(ownerUid));
      }
      if (controls) {
        controlled.add(object);
      }
    }
    return controlled;
  }

  @Override
  public List<ObjectNode> orphansIn(String namespace) {
    return locked(() -> objects(orphans.find(namespace, "", "").stream()));
  }

  @Override
  public List<ObjectNode> ownedBy(String ownerUid) {
    return of(byOwner, ownerUid);
  }

  @Override
  public List<ObjectNode> onNode(String node) {
    return of(byNode, node);
  }

  private List<ObjectNode> of(Map<String, Map<ObjectKey, CachedObject>> index, String value) {
    return locked(() -> objects(index.getOrDefault(value, Map.of())));
  }

  private <T> T locked(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  private List<ObjectNode> objects(Stream<ObjectKey> keys) {
    return keys.map(key -> requireNonNull(byKey.get(key)).object()).toList();
  }

  private static List<ObjectNode> objects(Map<ObjectKey, CachedObject> objects) {
    var all = new ArrayList<ObjectNode>(objects.size());
    objects.values().forEach(cached -> all.add(cached.object()));
    return all;
  }

  /** Interns the namespace, since many objects share it. */
  private static ObjectKey key(ObjectNode object) {
    var metadata = ApiObject.of(object).metadata();
    return new ObjectKey(metadata.namespace().intern(), metadata.name());
  }

  private static void removeFrom(Map<String, Map<ObjectKey, CachedObject>> index, String value, ObjectKey key) {
    index.computeIfPresent(value, (_, objects) -> {
      objects.remove(key);
      return objects.isEmpty() ? null : objects;
    });
  }

  private static String node(ObjectNode object) {
    return Pod.of(object).spec().nodeName();
  }

  private static ListView<OwnerReference> references(ObjectNode object) {
    return ApiObject.of(object).metadata().ownerReferences();
  }
}
