package dev.keelson.commands.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Hides the values of a Secret in a diff, which still shows which of them change. */
final class MaskedSecret {
  /** This annotation contains the whole Secret, so it is masked too. */
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  private MaskedSecret() {}

  /** Returns a masked copy of {@code secret}. Values that differ in {@code other} are marked with {@code side}. */
  static ObjectNode of(ObjectNode secret, JsonNode other, String side) {
    var copy = secret.deepCopy();
    if (copy.path("data") instanceof ObjectNode data) {
      data.propertyStream().toList().forEach(entry -> mask(data, entry.getKey(), other.path("data"), side));
    }
    if (copy.at("/metadata/annotations") instanceof ObjectNode annotations && annotations.has(LAST_APPLIED)) {
      mask(annotations, LAST_APPLIED, other.at("/metadata/annotations"), side);
    }
    return copy;
  }

  private static void mask(ObjectNode values, String key, JsonNode others, String side) {
    values.put(key, values.path(key).equals(others.path(key)) ? "***" : "*** (" + side + ")");
  }
}
