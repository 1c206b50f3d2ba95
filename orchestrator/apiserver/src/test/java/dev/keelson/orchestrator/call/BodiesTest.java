package dev.keelson.orchestrator.call;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.request.ResponseFormat;
import dev.keelson.orchestrator.request.ResponseFormat.Encoding;
import dev.keelson.orchestrator.request.ResponseFormat.Form;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Text stays text for whoever reads an answer in YAML. */
final class BodiesTest {
  @ParameterizedTest
  @CsvSource(quoteCharacter = '`', value = {
      "2026-12-21T07:00:00Z,\"2026-12-21T07:00:00Z\"", "2001-01-01,\"2001-01-01\"",
      "1:30,\"1:30\"", "true,\"true\"", "12,\"12\"", "nginx:1.25,nginx:1.25", "10.0.0.1,10.0.0.1"})
  void what_readers_could_take_for_something_else_is_quoted(String text, String written) {
    var document = JsonNodeFactory.instance.objectNode().put("a", text);
    var yaml = Bodies.write(document, new ResponseFormat(Encoding.YAML, Form.WHOLE, false));
    assertEquals("a: " + written + "\n", new String(yaml, StandardCharsets.UTF_8));
  }
}
