package dev.keelson.orchestrator.authn;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/** Reads the objects that credentials refer to. Implementations are thread-safe and read from the cache. */
@FunctionalInterface
public interface ObjectLookup {
  /**
   * Finds an object of the core group.
   *
   * @param resource {@code serviceaccounts}, {@code secrets}, {@code pods} or {@code nodes}
   * @param namespace empty for nodes
   */
  Optional<ObjectNode> find(String resource, String namespace, String name);
}
