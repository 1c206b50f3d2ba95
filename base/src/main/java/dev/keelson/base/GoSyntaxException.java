package dev.keelson.base;

import java.io.Serial;

/** A text cannot be parsed; the message is the one that Go gives. */
public final class GoSyntaxException extends Exception {
  @Serial private static final long serialVersionUID = 1;

  public GoSyntaxException(String text) {
    super(text, null, false, false);
  }

  public String text() {
    return String.valueOf(getMessage());
  }
}
