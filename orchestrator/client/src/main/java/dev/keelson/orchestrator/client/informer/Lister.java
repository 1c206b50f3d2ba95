package dev.keelson.orchestrator.client.informer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;

/**
 * The cached objects of one kind: an {@link Indexer} with types. They are shared and frozen, so change a {@code copy}.
 * The lists cannot be changed either. Thread-safe.
 */
public final class Lister<T extends ApiObject> {
  private final ObjectType<T> type;
  private final Indexer indexer;

  public Lister(ObjectType<T> type, Indexer indexer) {
    this.type = type;
    this.indexer = indexer;
  }

  public ObjectType<T> type() {
    return type;
  }

  /** The trees, for code that works on any kind. */
  public Indexer indexer() {
    return indexer;
  }

  public Optional<T> get(ObjectKey key) {
    return indexer.get(key).map(type::view);
  }

  /** Returns all objects, in no particular order. */
  public List<T> all() {
    return new Views(indexer.all());
  }

  public List<T> inNamespace(String namespace) {
    return new Views(indexer.inNamespace(namespace));
  }

  public int size() {
    return indexer.size();
  }

  /** Returns the objects of a namespace that have all these labels. */
  public List<T> labelled(String namespace, Map<String, String> labels) {
    return new Views(indexer.labelled(namespace, labels));
  }

  /** Returns the Services of a namespace whose selector is not empty and matches these labels. */
  public List<T> selecting(String namespace, Map<String, String> labels) {
    return new Views(indexer.selecting(namespace, labels));
  }

  public List<T> controlledBy(String ownerUid) {
    return new Views(indexer.controlledBy(ownerUid));
  }

  /** Returns the objects of a namespace that have no controller. */
  public List<T> orphansIn(String namespace) {
    return new Views(indexer.orphansIn(namespace));
  }

  /** Returns the objects with any owner reference to this UID. */
  public List<T> ownedBy(String ownerUid) {
    return new Views(indexer.ownedBy(ownerUid));
  }

  public List<T> onNode(String node) {
    return new Views(indexer.onNode(node));
  }

  /** Wraps each tree when it is read, so that a list of all pods is not copied again. */
  private final class Views extends AbstractList<T> implements RandomAccess {
    private final List<ObjectNode> trees;

    Views(List<ObjectNode> trees) {
      this.trees = trees;
    }

    @Override
    public T get(int index) {
      return type.view(trees.get(index));
    }

    @Override
    public int size() {
      return trees.size();
    }
  }
}
