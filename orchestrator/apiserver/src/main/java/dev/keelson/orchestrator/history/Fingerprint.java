package dev.keelson.orchestrator.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.value.Trees;
import java.util.List;

/**
 * Hashes an object without the fields whose changes are not recorded. If the hash of a stored version differs from that
 * in the last record, a server without history wrote it, and it must not be attributed to that record's user.
 */
public final class Fingerprint {
  private static final String LEADER_ANNOTATION = "control-plane.alpha.kubernetes.io/leader";
  private static final int MIX = 0x9e3779b1;

  private Fingerprint() {}

  public static int of(ObjectNode object) {
    return hash(content(object, false, false));
  }

  /** The parts of an object whose change is recorded. Shares its members with {@code object}. */
  static ObjectNode content(ObjectNode object, boolean withStatus, boolean withLease) {
    var metadata = ApiObject.of(object).metadata().shallowCopy().removeResourceVersion().removeManagedFields();
    if (!withLease && metadata.annotations().containsKey(LEADER_ANNOTATION)) {
      metadata.setAnnotations(metadata.annotations()).annotations().remove(LEADER_ANNOTATION); // the setter copies
    }
    var content = Trees.shallowCopy(object);
    content.set("metadata", metadata.json());
    content.remove(List.of("apiVersion", "kind")); // a client may update an object through another version
    return withStatus ? content : content.without("status");
  }

  /** Storing an object may reorder its fields, drop empty ones, and change number types; none of that counts. */
  private static int hash(JsonNode node) {
    int hash = 0;
    if (node.isObject()) {
      for (var field : node.properties()) {
        int value = hash(field.getValue());
        hash += value == 0 ? 0 : Integer.rotateLeft((value ^ field.getKey().hashCode()) * MIX, 15) * MIX;
      }
    } else if (node.isArray()) {
      for (var item : node) {
        hash = hash * MIX + hash(item) + 1;
      }
    } else if (node.isNumber()) {
      hash = Double.hashCode(node.doubleValue());
    } else if (node.isBoolean()) {
      hash = node.booleanValue() ? 1 : 0;
    } else if (!node.isNull()) {
      hash = node.asText().hashCode();
    }
    return hash;
  }
}
