package dev.keelson.orchestrator.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.codec.encode.JsonText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Writes an OpenAPI document as JSON. An instance lives for one call of {@link #write}. */
final class JsonDocument {
  private final OutputStream out;
  private boolean first;

  private JsonDocument(OutputStream out) {
    this.out = out;
  }

  static void write(Document document, Dialect dialect, OutputStream out) throws IOException {
    var head = JsonText.compact(document.head());
    out.write(head, 0, head.length - 1);
    var written = new JsonDocument(out);
    written.begin(",\"paths\":{");
    while (document.paths().hasNext()) {
      var path = document.paths().next();
      written.member(path.getKey(), path.getValue());
    }
    written.begin(dialect == Dialect.V2 ? "},\"definitions\":{" : "},\"components\":{\"schemas\":{");
    for (var schema : document.schemas().get().entrySet()) {
      written.member(schema.getKey(), schema.getValue().get());
    }
    written.begin(dialect == Dialect.V2 ? "}}" : "}}}");
  }

  private void begin(String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.UTF_8));
    first = true;
  }

  private void member(String name, JsonNode value) throws IOException {
    if (!first) {
      out.write(',');
    }
    first = false;
    out.write(JsonText.compact(TextNode.valueOf(name)));
    out.write(':');
    out.write(JsonText.compact(value));
  }
}
