package dev.keelson.orchestrator.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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

  /** All operations or none. */
  public static ObjectNode apply(ObjectNode original, JsonNode patch) {
    return applyIfTestsHold(original, patch).orElseThrow(PatchRefusals::inapplicable);
  }

  /** The same, but empty if a {@code test} operation fails. */
  public static Optional<ObjectNode> applyIfTestsHold(ObjectNode original, JsonNode patch) {
    var operations = read(patch);
    var document = new Document(original.deepCopy());
    for (var operation : operations) {
      if (operation instanceof Operation.Test(var path, var value) && !document.has(path, value)) {
        return Optional.empty();
      }
      operation.apply(document);
    }
    if (document.root() instanceof ObjectNode patched) {
      return Optional.of(patched);
    }
    throw PatchRefusals.inapplicable();
  }

  private static List<Operation> read(JsonNode patch) {
    if (!(patch instanceof ArrayNode list)) {
      throw PatchRefusals.notDecoded(patch, "value of type []handlers.jsonPatchOp");
    }
    if (list.size() > Limits.OPERATIONS_MAX) {
      throw Refusals.tooLarge("The allowed maximum operations in a JSON patch is %d, got %d"
          .formatted(Limits.OPERATIONS_MAX, list.size()));
    }
    PatchRefusals.requireShallow(patch);
    var operations = new ArrayList<Operation>(list.size());
    list.forEach(item -> operations.add(Operation.read(item)));
    return operations;
  }
}
