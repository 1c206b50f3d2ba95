package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.function.Supplier;

/** Computes the new version of an object for an update or a patch. Called again after a conflict. */
@FunctionalInterface
public interface Change {
  /**
   * The requested new version.
   *
   * @param object the object with defaults, in the storage version
   * @param accounted whether its managedFields are already up to date
   * @param patched whether a patch produced it; a different UID is then an invalid change, not a failed precondition
   * @param undecoded the object with the empty lists and maps that decoding drops; a missing node if unavailable
   */
  record Desired(ObjectNode object, boolean accounted, boolean patched, Supplier<JsonNode> undecoded) {
    public Desired(ObjectNode object, boolean accounted) {
      this(object, accounted, false, MissingNode::getInstance);
    }
  }

  /**
   * Computes the new version.
   *
   * @param old the stored version, if any; must not be modified
   * @throws dev.keelson.orchestrator.status.Refusal if the change cannot be applied
   */
  Desired of(Optional<ObjectNode> old);
}
