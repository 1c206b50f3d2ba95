package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.allocate.Allocation;
import dev.keelson.orchestrator.resource.Resource;
import java.util.Optional;

/** Allocates the cluster IPs and node ports of a Service before it is stored. Must be thread-safe. */
public interface ServiceAllocations {
  /** Allocates for a new object, and writes the result into it. */
  Allocation create(Resource resource, ObjectNode object, boolean dryRun);

  /** Allocates what the new version needs beyond the old one. */
  Allocation update(Resource resource, ObjectNode object, ObjectNode old, boolean dryRun);

  /**
   * Returns a copy of the object with the values that it would be allocated, or empty if they cannot affect its
   * validation errors. Allocates nothing. kube-apiserver allocates before it validates, so allocation errors come
   * first.
   */
  default Optional<ObjectNode> preview(Resource resource, ObjectNode object, Optional<ObjectNode> old, boolean dryRun) {
    return Optional.empty();
  }

  void release(Resource resource, ObjectNode object);
}
