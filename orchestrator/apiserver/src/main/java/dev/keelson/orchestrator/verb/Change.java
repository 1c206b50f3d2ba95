package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/** Computes the new version of an object for an update or a patch. Called again after a conflict. */
@FunctionalInterface
public interface Change {
  /**
   * What shall be.
   *
   * @param object with defaults, in the version in which it is stored
   * @param accounted whether it has its managedFields already
   * @param patched whether a patch has made it; another uid is then an invalid change, and not a failed precondition
   */
  record Desired(ObjectNode object, boolean accounted, boolean patched) {
    public Desired(ObjectNode object, boolean accounted) {
      this(object, accounted, false);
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
