package dev.keelson.orchestrator.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * JSON patch (RFC 6902), with the extensions of Kubernetes' library (evanphx/json-patch v4): negative indices count
 * from the end, {@code replace} adds a missing member, {@code test} treats an absent member as null.
 */
public final class JsonPatch {
  private JsonPatch() {}

  /** Returns a patched copy. Throws a refusal if any operation fails. */
  public static ObjectNode apply(ObjectNode original, JsonNode patch) {
    return run(original, patch, false).orElseThrow(PatchRefusals::inapplicable);
  }

  /** Like {@link #apply}, but returns empty if a {@code test} fails. A refusal names the failed operation. */
  public static Optional<ObjectNode> applyIfTestsHold(ObjectNode original, JsonNode patch) {
    return run(original, patch, true);
  }

  private static Optional<ObjectNode> run(ObjectNode original, JsonNode patch, boolean detailedErrors) {
    var operations = read(patch, detailedErrors);
    var document = new Document(original.deepCopy());
    for (int i = 0; i < operations.size(); i++) {
      try {
        if (operations.get(i) instanceof Operation.Test(var path, var value) && !document.has(path, value)) {
          return Optional.empty();
        }
        operations.get(i).apply(document);
      } catch (Refusal refused) {
        throw detailedErrors ? withOperation(refused, patch.path(i), "does not apply: the object has no such path")
            : refused;
      }
    }
    if (document.root() instanceof ObjectNode patched) {
      return Optional.of(patched);
    }
    throw PatchRefusals.inapplicable();
  }

  private static List<Operation> read(JsonNode patch, boolean detailedErrors) {
    if (!(patch instanceof ArrayNode list)) {
      throw PatchRefusals.notDecoded(patch, "value of type []handlers.jsonPatchOp");
    }
    if (list.size() > Limits.OPERATIONS_MAX) {
      throw Refusals.tooLarge("The allowed maximum operations in a JSON patch is %d, got %d"
          .formatted(Limits.OPERATIONS_MAX, list.size()));
    }
    PatchRefusals.requireShallow(patch);
    var operations = new ArrayList<Operation>(list.size());
    for (var item : list) {
      try {
        operations.add(Operation.read(item));
      } catch (Refusal refused) {
        throw detailedErrors ? withOperation(refused, item, "is invalid") : refused;
      }
    }
    return operations;
  }

  private static Refusal withOperation(Refusal refused, JsonNode operation, String problem) {
    var from = operation.hasNonNull("from") ? " from " + operation.path("from") : "";
    return refused.reason() != Reason.INVALID ? refused : new Refusal(Reason.INVALID,
        "operation " + operation.path("op") + from + " at " + operation.path("path") + " " + problem);
  }
}
