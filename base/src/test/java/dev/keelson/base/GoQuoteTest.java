package dev.keelson.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class GoQuoteTest {
  @Test
  void quoting_shows_what_cannot_be_printed() {
    assertEquals("\"a\\\"b\\\\\\n\\x00\"", GoQuote.quote("a\"b\\\n\0"));
    assertEquals("\"é世\\u200b\"", GoQuote.quote("é世\u200b"));
    assertEquals("\"\\xff\\xc3\"", GoQuote.quote(new byte[] {(byte) 0xff, (byte) 0xc3}));
  }

  @Test
  void a_list_is_in_brackets_with_blanks_between() {
    assertEquals("[\"a\" \"b\\n\"]", GoQuote.list(List.of("a", "b\n")));
    assertEquals("[]", GoQuote.list(List.of()));
  }
}
