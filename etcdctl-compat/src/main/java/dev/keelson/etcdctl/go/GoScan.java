package dev.keelson.etcdctl.go;

/** Parses text like Go's {@code Sscanf}, from left to right until a mismatch. Only the main thread uses it. */
public final class GoScan {
  private final String text;
  private int at;
  private boolean failed;

  public GoScan(String text) {
    this.text = text;
  }

  public boolean hasFailed() {
    return failed;
  }

  /** Skips blanks and reads a quoted string. Returns an empty string on a mismatch. */
  public String quoted() {
    skipBlanks();
    var end = failed || at >= text.length() ? -1 : GoUnquote.end(text, at);
    if (end < 0) {
      failed = true;
      return "";
    }
    var literal = text.substring(at, end);
    at = end;
    return GoUnquote.unquote(literal).orElseGet(() -> {
      failed = true;
      return "";
    });
  }

  public void literal(String expected) {
    if (failed || !text.startsWith(expected, at)) {
      failed = true;
      return;
    }
    at += expected.length();
  }

  /** Reads up to the next blank. */
  public String word() {
    skipBlanks();
    var from = at;
    while (!failed && at < text.length() && !Character.isWhitespace(text.charAt(at))) {
      at++;
    }
    failed |= at == from;
    return failed ? "" : text.substring(from, at);
  }

  private void skipBlanks() {
    while (!failed && at < text.length() && text.charAt(at) == ' ') {
      at++;
    }
  }
}
