package dev.keelson.orchestrator.codec;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * A decoded document without a kind.
 *
 * @param problems keys that are there twice
 */
public record Document(JsonNode root, List<String> problems) {
  public Document {
    problems = List.copyOf(problems);
  }
}
