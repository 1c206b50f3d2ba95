package dev.keelson.orchestrator.endpoint.write;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.codec.Decoded;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.verb.WriteOptions.FieldValidation;
import java.util.function.Function;

/** Handles unknown and duplicate fields in a body, according to {@code fieldValidation}. */
final class FieldProblems {
  private FieldProblems() {}

  /** Rejects, warns of or ignores the problems; {@code strict} builds the error. */
  static void reportProblems(
      ApiCall call, Decoded decoded, FieldValidation validation, Function<String, Refusal> strict) {
    if (decoded.problems().isEmpty()) {
      return;
    }
    switch (validation) {
      case STRICT -> throw strict.apply(decoded.strictText());
      case WARN -> decoded.problems().forEach(call::warn);
      case IGNORE -> { }
    }
  }
}
