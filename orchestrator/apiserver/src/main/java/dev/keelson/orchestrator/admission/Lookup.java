package dev.keelson.orchestrator.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Lets plugins read other objects. Resources are named by their stored version: group and plural. */
public interface Lookup {
  /**
   * From the cache, which may be a moment behind.
   *
   * @param namespace empty for cluster scope
   */
  Optional<ObjectNode> find(String group, String plural, String namespace, String name);

  default <T extends ApiObject> Optional<T> find(ObjectType<T> type, String namespace, String name) {
    return find(type.group(), type.plural(), namespace, name).map(type::view);
  }

  /** As {@link #find}, for a plugin that only reads: the object may be immutable and lack its managedFields. */
  default Optional<ObjectNode> view(String group, String plural, String namespace, String name) {
    return find(group, plural, namespace, name);
  }

  default <T extends ApiObject> Optional<T> view(ObjectType<T> type, String namespace, String name) {
    return view(type.group(), type.plural(), namespace, name).map(type::view);
  }

  /** From the store, not older than this call. */
  Optional<ObjectNode> read(String group, String plural, String namespace, String name);

  default <T extends ApiObject> Optional<T> read(ObjectType<T> type, String namespace, String name) {
    return read(type.group(), type.plural(), namespace, name).map(type::view);
  }

  /** From the cache, or from the store when the cache has none: for what may have been created a moment ago. */
  default Optional<ObjectNode> sure(String group, String plural, String namespace, String name) {
    return find(group, plural, namespace, name).or(() -> read(group, plural, namespace, name));
  }

  default <T extends ApiObject> Optional<T> sure(ObjectType<T> type, String namespace, String name) {
    return sure(type.group(), type.plural(), namespace, name).map(type::view);
  }

  /** As {@link #sure}, with the limits of {@link #view}. */
  default Optional<ObjectNode> sureView(String group, String plural, String namespace, String name) {
    return view(group, plural, namespace, name).or(() -> read(group, plural, namespace, name));
  }

  default <T extends ApiObject> Optional<T> sureView(ObjectType<T> type, String namespace, String name) {
    return sureView(type.group(), type.plural(), namespace, name).map(type::view);
  }

  /** From the cache, which may be a moment behind, by name. */
  List<ObjectNode> list(String group, String plural, String namespace);

  default <T extends ApiObject> List<T> list(ObjectType<T> type, String namespace) {
    return type.views(list(type.group(), type.plural(), namespace));
  }

  /** As {@link #list}, with the limits of {@link #view}. */
  default List<ObjectNode> views(String group, String plural, String namespace) {
    return list(group, plural, namespace);
  }

  default <T extends ApiObject> List<T> views(ObjectType<T> type, String namespace) {
    return type.views(views(type.group(), type.plural(), namespace));
  }

  /** In which versions objects can be seen that are written. */
  default Forms forms() {
    return Forms.ONE;
  }

  /** How the other methods name the resource of a kind; empty when none of this kind is stored. */
  Optional<String> plural(String group, String kind);

  /** False also for a resource that is not stored. */
  boolean isClusterScoped(String group, String plural);

  /**
   * Changes the status of a stored object, and tries again after conflicts; quota is charged this way.
   *
   * @param change returns the object to store, or its argument if nothing changes. May throw to cancel, and may run
   *     several times
   */
  void change(String group, String plural, String namespace, String name, UnaryOperator<ObjectNode> change);
}
