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
   * What shall be.
   *
   * @param object with defaults, in the version in which it is stored
   * @param accounted whether it has its managedFields already
   * @param patched whether a patch has made it; another uid is then an invalid change, and not a failed precondition
   * @param undecoded the object with the empty lists and maps that decoding drops; missing if there is no such form
   */
  record Desired(ObjectNode object, boolean accounted, boolean patched, Supplier<JsonNode> undecoded) {
    public Desired(ObjectNode object, boolean accounted) {
      this(object, accounted, false, MissingNode::getInstance);
    }
  }

  /**
   * What becomes of the old object.
   *
   * @param old as it is stored; not to be changed
   * @throws dev.keelson.orchestrator.status.Refusal when it cannot be applied
   */
  Desired of(Optional<ObjectNode> old);
}
