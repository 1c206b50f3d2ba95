package dev.keelson.orchestrator.codec;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * A decoded document without a kind.
 *
 * @param problems the duplicate keys
 */
public record Document(JsonNode root, List<String> problems) {
  public Document {
    problems = List.copyOf(problems);
  }
}
