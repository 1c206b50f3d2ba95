package dev.keelson.orchestrator.codec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * A decoded object.
 *
 * @param object with kind and apiVersion; belongs to the caller
 * @param problems the findings for {@code fieldValidation}, such as {@code unknown field "spec.replicaz"}
 */
public record Decoded(ObjectNode object, List<String> problems) {
  public Decoded {
    problems = List.copyOf(problems);
  }

  /** All problems as one sentence: {@code strict decoding error: ...}. */
  public String strictText() {
    return "strict decoding error: " + String.join(", ", problems);
  }
}
