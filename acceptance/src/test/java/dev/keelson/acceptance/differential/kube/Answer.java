package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;

/** What is compared of a response. A body that is not JSON is a text node. */
@JsonIgnoreProperties("success")
record Answer(int code, List<String> warnings, JsonNode body) {
  static final Answer NONE = new Answer(0, List.of(), TextNode.valueOf("the server closed the connection"));

  boolean isSuccess() {
    return code / 100 == 2;
  }

  String message() {
    return body.path("message").asText();
  }

  Answer with(JsonNode other) {
    return new Answer(code, warnings, other);
  }

  Answer withoutWarnings(String prefix) {
    return new Answer(code, warnings.stream().filter(text -> !text.startsWith("299 - \"" + prefix)).toList(), body);
  }

  /** The field errors of a 422. */
  JsonNode causes() {
    return body.at("/details/causes");
  }
}
