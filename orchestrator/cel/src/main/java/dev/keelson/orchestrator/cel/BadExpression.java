package dev.keelson.orchestrator.cel;

/** An expression cannot be compiled or evaluated. */
public sealed class BadExpression extends RuntimeException permits Budget.Spent {
  private final String text;

  public BadExpression(String text) {
    super(text);
    this.text = text;
  }

  /** The message for the author of the expression. */
  public String text() {
    return text;
  }
}
