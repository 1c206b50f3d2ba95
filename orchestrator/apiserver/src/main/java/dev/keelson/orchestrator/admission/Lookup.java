package dev.keelson.orchestrator.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Lets plugins read other objects, by the group and plural of their stored version. Thread-safe. */
public interface Lookup {
  /** Returns an object from the cache, which may be slightly stale. The namespace is empty for cluster scope. */
  Optional<ObjectNode> find(String group, String plural, String namespace, String name);

  default <T extends ApiObject> Optional<T> find(ObjectType<T> type, String namespace, String name) {
    return find(type.group(), type.plural(), namespace, name).map(type::view);
  }

  /** Like {@link #find}, but faster: the object may be immutable and lack its managedFields. */
  default Optional<ObjectNode> view(String group, String plural, String namespace, String name) {
    return find(group, plural, namespace, name);
  }

  default <T extends ApiObject> Optional<T> view(ObjectType<T> type, String namespace, String name) {
    return view(type.group(), type.plural(), namespace, name).map(type::view);
  }

  /** Reads the current state of an object from the store. */
  Optional<ObjectNode> read(String group, String plural, String namespace, String name);

  default <T extends ApiObject> Optional<T> read(ObjectType<T> type, String namespace, String name) {
    return read(type.group(), type.plural(), namespace, name).map(type::view);
  }

  /** Looks in the cache, then in the store, so that it also finds an object that was just created. */
  default Optional<ObjectNode> findOrRead(String group, String plural, String namespace, String name) {
    return find(group, plural, namespace, name).or(() -> read(group, plural, namespace, name));
  }

  default <T extends ApiObject> Optional<T> findOrRead(ObjectType<T> type, String namespace, String name) {
    return findOrRead(type.group(), type.plural(), namespace, name).map(type::view);
  }

  /** Like {@link #findOrRead}, but the object may be immutable and lack its managedFields. */
  default Optional<ObjectNode> viewOrRead(String group, String plural, String namespace, String name) {
    return view(group, plural, namespace, name).or(() -> read(group, plural, namespace, name));
  }

  default <T extends ApiObject> Optional<T> viewOrRead(ObjectType<T> type, String namespace, String name) {
    return viewOrRead(type.group(), type.plural(), namespace, name).map(type::view);
  }

  /** Lists objects from the cache, which may be slightly stale, sorted by name. */
  List<ObjectNode> list(String group, String plural, String namespace);

  default <T extends ApiObject> List<T> list(ObjectType<T> type, String namespace) {
    return type.views(list(type.group(), type.plural(), namespace));
  }

  /** Like {@link #list}, but the objects may be immutable and lack their managedFields. */
  default List<ObjectNode> views(String group, String plural, String namespace) {
    return list(group, plural, namespace);
  }

  default <T extends ApiObject> List<T> views(ObjectType<T> type, String namespace) {
    return type.views(views(type.group(), type.plural(), namespace));
  }

  default VersionConverter converter() {
    return VersionConverter.SINGLE_VERSION;
  }

  /** Returns the plural resource name of a kind; empty if the server stores no such kind. */
  Optional<String> plural(String group, String kind);

  /** Whether the resource is cluster-scoped; false for an unknown resource. */
  boolean isClusterScoped(String group, String plural);

  /**
   * Changes the status of a stored object, and tries again after conflicts; quota is charged this way.
   *
   * @param change returns the object to store, or its argument if nothing changes. May throw to cancel, and may run
   *     several times
   */
  void updateStatus(String group, String plural, String namespace, String name, UnaryOperator<ObjectNode> change);
}
