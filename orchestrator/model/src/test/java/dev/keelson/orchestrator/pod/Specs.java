package dev.keelson.orchestrator.pod;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Pod specs for tests, written as JSON with single quotes. */
final class Specs {
  private Specs() {}

  /** A spec whose containers have these {@code resources}. */
  static PodSpec withResources(String... resources) {
    return spec(Stream.of(resources).map(each -> "{'resources': " + each + "}")
        .collect(Collectors.joining(",", "{'containers': [", "]}")));
  }

  static PodSpec spec(String text) {
    return PodSpec.of(json(text));
  }

  static JsonNode json(String text) {
    try {
      return new ObjectMapper().readTree(text.replace('\'', '"'));
    } catch (JsonProcessingException wrong) {
      throw new IllegalArgumentException(text, wrong);
    }
  }
}
