package dev.keelson.orchestrator.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.storage.Attachment;
import dev.keelson.orchestrator.storage.Swap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Wraps each write of an object, to record it in the same transaction. Thread-safe. */
public interface ChangeLog {
  /**
   * A change of one object. The trees must not be modified.
   *
   * @param old the stored object, with its resourceVersion; empty for a create
   * @param object the new object; empty for a delete
   * @param bytes the size of {@code object} in the store
   */
  record Change(Resource resource, Author author, Optional<ObjectNode> old, Optional<ObjectNode> object, int bytes) {}

  /** Calls {@code transaction}, which makes the change, with the values to be stored together with it. */
  Swap write(Change change, Function<List<Attachment>, Swap> transaction);
}
