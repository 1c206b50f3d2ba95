package dev.keelson.orchestrator.patch;

import com.fasterxml.jackson.databind.JsonNode;

/** Limits the work of one patch, by an estimate of the JSON bytes processed. Used by one request's thread. */
final class ByteBudget {
  private static final int VALUE_BYTES = 4;

  private long left;

  ByteBudget(long bytes) {
    left = bytes;
  }

  void charge(JsonNode value) {
    left -= VALUE_BYTES + (value.isTextual() ? value.textValue().length() : 0);
    if (left < 0) {
      throw PatchRefusals.inapplicable();
    }
    if (value.isObject()) {
      for (var member : value.properties()) {
        left -= member.getKey().length();
        charge(member.getValue());
      }
    } else {
      value.forEach(this::charge);
    }
  }
}
