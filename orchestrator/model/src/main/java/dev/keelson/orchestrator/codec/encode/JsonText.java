package dev.keelson.orchestrator.codec.encode;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.schema.AnyShape;
import dev.keelson.orchestrator.schema.Shape;
import java.util.Arrays;

/** Encodes JSON exactly like Go, for responses and for the store. */
public final class JsonText {
  private JsonText() {}

  /** Encodes without white space, keeping the order of members. */
  public static byte[] compact(JsonNode value) {
    return compact(value, AnyShape.ANY);
  }

  /** Encodes without white space, with struct fields in the shape's order and map keys sorted. */
  public static byte[] compact(JsonNode value, Shape shape) {
    var writer = new JsonWriter();
    writer.write(value, shape);
    return writer.bytes();
  }

  /** Appends a newline, as Go's encoder does. Clients that read lines wait for it. */
  public static byte[] line(byte[] compact) {
    var line = Arrays.copyOf(compact, compact.length + 1);
    line[compact.length] = '\n';
    return line;
  }

  /** Encodes with an indent of two spaces. */
  public static byte[] pretty(JsonNode value) {
    return indented(compact(value));
  }

  public static byte[] indented(byte[] compact) {
    return new Indenter(compact).indented();
  }
}
