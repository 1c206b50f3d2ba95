package dev.keelson.orchestrator.operations.diagnosis.finding;

import dev.keelson.orchestrator.types.core.v1.Namespace;
import java.util.Optional;

/**
 * What is diagnosed: the cluster, a namespace or one object.
 *
 * @param namespace empty for the cluster, and for a cluster-scoped object
 */
public record Scope(String namespace, Optional<Ref> object) {
  public static Scope of(String namespace) {
    return new Scope(namespace, Optional.empty());
  }

  /** A Namespace stands for all that is in it. */
  public static Scope of(Ref object) {
    return object.is(Namespace.TYPE) ? of(object.name()) : new Scope(object.namespace(), Optional.of(object));
  }

  boolean includes(Ref other) {
    return object.isPresent() ? object.get().equals(other)
        : namespace.isEmpty() || namespace.equals(other.is(Namespace.TYPE) ? other.name() : other.namespace());
  }
}
