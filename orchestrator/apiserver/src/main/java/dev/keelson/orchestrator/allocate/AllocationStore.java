package dev.keelson.orchestrator.allocate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/**
 * Access to the few objects in the store that record allocations, one write at a time. Keys are relative to the
 * registry's root, such as {@code ipaddresses/10.96.0.1}. Thread-safe.
 *
 * <p>An exception always means that the result is unknown, never that the write was refused.
 */
public interface AllocationStore {
  /** Reads the current state of an object, with its {@code metadata.resourceVersion}. */
  Optional<ObjectNode> read(String key);

  /** Lists the current state of the objects under a key prefix. */
  List<ObjectNode> list(String keyPrefix);

  /** Creates an object; returns false if the key exists. */
  boolean create(String key, ObjectNode object);

  /** Replaces an object; returns false if the stored {@code metadata.resourceVersion} differs from the object's. */
  boolean replace(String key, ObjectNode object);

  /** Deletes an object; returns false if it is missing or has another version. */
  boolean delete(String key, String resourceVersion);
}
