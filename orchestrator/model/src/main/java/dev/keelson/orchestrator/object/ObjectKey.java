package dev.keelson.orchestrator.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.ApiObject;
import org.jspecify.annotations.Nullable;

/** The namespace and name of an object. The namespace is empty for cluster-scoped objects. */
public record ObjectKey(String namespace, String name) implements Comparable<ObjectKey> {
  public static ObjectKey of(ObjectNode object) {
    return of(ApiObject.of(object));
  }

  public static ObjectKey of(ApiObject object) {
    var metadata = object.metadata();
    return new ObjectKey(metadata.namespace(), metadata.name());
  }

  /** Returns the key of a cluster-scoped object. */
  public static ObjectKey of(String name) {
    return new ObjectKey("", name);
  }

  /** Written out, because the generated methods are slow until C2 has compiled them. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ObjectKey key && name.equals(key.name) && namespace.equals(key.namespace);
  }

  @Override
  public int hashCode() {
    return 31 * namespace.hashCode() + name.hashCode();
  }

  @Override
  public int compareTo(ObjectKey other) {
    int order = namespace.compareTo(other.namespace);
    return order == 0 ? name.compareTo(other.name) : order;
  }

  @Override
  public String toString() {
    return namespace.isEmpty() ? name : namespace + "/" + name;
  }
}
