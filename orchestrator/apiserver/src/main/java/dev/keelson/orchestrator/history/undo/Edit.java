package dev.keelson.orchestrator.history.undo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** A change to undo. */
public sealed interface Edit {
  /** A creation. {@code laterUsers} are the persons whose later changes are not being undone. */
  record Created(String uid, List<String> laterUsers) implements Edit {}

  record Updated(ObjectNode before, ObjectNode after) implements Edit {}

  /** The request of a deletion, or its completion. */
  record Deleted(ObjectNode before) implements Edit {}
}
