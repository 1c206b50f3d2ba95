package dev.keelson.orchestrator.codec.error;

import dev.keelson.base.GoQuote;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Formats values in Go's error messages. */
public final class GoText {
  private static final int SUMMARY_BYTES_MAX = 30;

  private GoText() {}

  /** Quotes a byte as Go's JSON scanner does in errors. */
  static String character(byte value) {
    return switch (value) {
      case '\'' -> "'\\''";
      case '"' -> "'\"'";
      default -> {
        var quoted = GoQuote.quote(String.valueOf((char) (value & 0xff)));
        yield "'" + quoted.substring(1, quoted.length() - 1) + "'";
      }
    };
  }

  /** Returns the start of a body, in hexadecimal unless it is JSON. */
  public static String summary(byte[] body) {
    if (body.length == 0) {
      return "<empty>";
    }
    var shown = Math.min(body.length, SUMMARY_BYTES_MAX);
    var text = body[0] == '{'
        ? new String(body, 0, shown, StandardCharsets.UTF_8)
        : HexFormat.of().formatHex(body, 0, shown);
    return body.length > shown ? text + " ..." : text;
  }
}
