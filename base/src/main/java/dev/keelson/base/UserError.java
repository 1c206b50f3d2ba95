package dev.keelson.base;

/**
 * A failure that the user can correct. Its message is one sentence with cause and remedy, and programs print it without
 * a stack trace.
 */
public final class UserError extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UserError(String sentence) {
    super(sentence);
  }

  public UserError(String sentence, Throwable cause) {
    super(sentence, cause);
  }
}
