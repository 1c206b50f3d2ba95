package dev.keelson.orchestrator.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** The members of a strategic merge patch that are instructions, not data. */
final class Directive {
  /** {@code replace}, {@code delete} or {@code merge}: applies to the object that contains it. */
  static final String PATCH = "$patch";

  /** Lists the members to keep; all others are removed. */
  static final String RETAIN_KEYS = "$retainKeys";

  /** The prefix of a list's name for the directive that orders its items. */
  static final String ELEMENT_ORDER = "$setElementOrder";

  /** The prefix of a list's name for the directive that deletes scalars from it. */
  static final String DELETIONS = "$deleteFromPrimitiveList";

  static final String DELETE = "delete";
  static final String REPLACE = "replace";
  static final String MERGE = "merge";

  private Directive() {}

  /** The list's name in {@code $setElementOrder/finalizers}. */
  static String listOf(String member, String directive) {
    if (!member.startsWith(directive + "/")) {
      throw PatchRefusals.malformed("invalid patch format of "
          + (directive.equals(DELETIONS) ? "primitive list" : "setElementOrder list"));
    }
    return member.substring(directive.length() + 1);
  }

  static boolean hasPatchDirective(JsonNode item) {
    return item.has(PATCH);
  }

  /** Returns the error for an unknown or misplaced {@code $patch}. */
  static RuntimeException unknown(JsonNode directive, JsonNode patch) {
    return PatchRefusals.mismatch("unknown patch type: " + GoText.of(directive) + " in map: " + GoText.of(patch));
  }

  /**
   * Removes directives and nulls from new data, because there is nothing that they could change.
   *
   * @return whether anything remains
   */
  static boolean clean(JsonNode data) {
    return clean(data, true);
  }

  /** Removes directives from data that replaces a value or joins a list. Nulls stay, and decode as zero values. */
  static void strip(JsonNode data) {
    clean(data, false);
  }

  private static boolean clean(JsonNode data, boolean dropNulls) {
    switch (data) {
      case ObjectNode object -> {
        if (hasPatchDirective(object)) {
          return false;
        }
        object.properties().removeIf(member -> (dropNulls && member.getValue().isNull())
            || isDirective(member.getKey()) || !clean(member.getValue(), dropNulls));
      }
      case ArrayNode array -> {
        for (var i = array.size() - 1; i >= 0; i--) {
          if (!clean(array.get(i), dropNulls)) {
            array.remove(i);
          }
        }
      }
      default -> {
        return true;
      }
    }
    return true;
  }

  private static boolean isDirective(String member) {
    return member.equals(RETAIN_KEYS) || member.startsWith(ELEMENT_ORDER) || member.startsWith(DELETIONS);
  }
}
