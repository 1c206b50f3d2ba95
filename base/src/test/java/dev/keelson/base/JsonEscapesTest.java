package dev.keelson.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class JsonEscapesTest {
  private static String quoted(JsonEscapes escapes, String text) {
    var out = new StringBuilder();
    escapes.quote(text, out);
    return out.toString();
  }

  @Test
  void what_pages_and_scripts_would_misread_is_escaped() {
    for (var escapes : List.of(JsonEscapes.ETCD, JsonEscapes.KUBERNETES)) {
      assertEquals("\"\\\"\\\\\\n\\r\\t\\u003c\\u003e\\u0026\\u2028\\u2029\\u001f\"",
          quoted(escapes, "\"\\\n\r\t<>&\u2028\u2029\u001f"));
      assertEquals("\"a/é世🚢\u007f\"", quoted(escapes, "a/é世🚢\u007f"));
    }
  }

  @Test
  void newer_go_has_two_short_escapes_more() {
    assertEquals("\"\\u0008\\u000c\"", quoted(JsonEscapes.ETCD, "\b\f"));
    assertEquals("\"\\b\\f\"", quoted(JsonEscapes.KUBERNETES, "\b\f"));
  }
}
