package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.resource.Resource;
import java.util.Optional;

/** Updates the record of field managers (metadata.managedFields). Implementations must be thread-safe. */
public interface Ownership {
  /**
   * The field manager of a write.
   *
   * @param apiVersion the version of the object that the client sent
   * @param subresource may be empty
   */
  record Owner(String name, String apiVersion, String subresource) {}

  /** Assigns the changed fields to the manager, for any write other than an apply. Modifies the object. */
  void update(Resource resource, Optional<ObjectNode> old, ObjectNode object, Owner owner);

  /**
   * Executes a server-side apply.
   *
   * @param desired the applied configuration: a part of an object
   * @return the merged object with its new managers
   * @throws dev.keelson.orchestrator.status.Refusal 409 for conflicts, unless forced
   */
  ObjectNode apply(Resource resource, Optional<ObjectNode> old, ObjectNode desired, Owner owner, boolean force);
}
