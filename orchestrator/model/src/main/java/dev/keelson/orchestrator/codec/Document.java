package dev.keelson.orchestrator.codec;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** A decoded document without a kind. {@code problems} reports its duplicate keys. */
public record Document(JsonNode root, List<String> problems) {
  public Document {
    problems = List.copyOf(problems);
  }
}
