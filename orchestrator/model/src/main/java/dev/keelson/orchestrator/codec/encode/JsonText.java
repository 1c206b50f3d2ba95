package dev.keelson.orchestrator.codec.encode;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.schema.AnyShape;
import dev.keelson.orchestrator.schema.Shape;
import java.util.Arrays;

/** Encodes JSON exactly like Go, for responses and for the store. */
public final class JsonText {
  private JsonText() {}

  /** Without white space, members in the order in which they stand. */
  public static byte[] compact(JsonNode value) {
    return compact(value, AnyShape.ANY);
  }

  /**
   * Without white space.
   *
   * @param shape members of structs come in its order, those of maps sorted, wherever they stand in the tree
   */
  public static byte[] compact(JsonNode value, Shape shape) {
    var writer = new JsonWriter();
    writer.write(value, shape);
    return writer.bytes();
  }

  /** Compact JSON as a response has it: Go's encoder ends it with a newline, which readers of lines wait for. */
  public static byte[] line(byte[] compact) {
    var line = Arrays.copyOf(compact, compact.length + 1);
    line[compact.length] = '\n';
    return line;
  }

  /** With two spaces a level, for people. */
  public static byte[] pretty(JsonNode value) {
    return indented(compact(value));
  }

  /** Compact JSON with white space. */
  public static byte[] indented(byte[] compact) {
    return new Indenter(compact).indented();
  }
}
