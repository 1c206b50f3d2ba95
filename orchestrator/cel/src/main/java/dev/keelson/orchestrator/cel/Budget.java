package dev.keelson.orchestrator.cel;

/** Limits the total CEL cost of the expressions for one object. Only the thread that evaluates them uses it. */
public final class Budget {
  /** The budget for the validation rules of an object: about a second. */
  public static final long RULES = 10_000_000;

  /** The budget for match conditions: about a quarter of a second. */
  public static final long CONDITIONS = 2_500_000;

  private long left;

  public Budget(long units) {
    this.left = units;
  }

  public boolean isSpent() {
    return left < 0;
  }

  /** Exhausts the budget, so that nothing more is evaluated. */
  public void exhaust() {
    left = -1;
  }

  /** Deducts a cost, and throws {@link Spent} if it exceeds the remaining budget. */
  public void spend(long units) {
    left -= units;
    if (left < 0) {
      throw new Spent(false, "validation failed due to running out of cost budget, no further validation rules will be"
          + " run");
    }
  }

  /** Stops evaluation because a cost limit was exceeded. */
  public static final class Spent extends BadExpression {
    private final boolean isPerCall;

    private Spent(boolean isPerCall, String text) {
      super(text);
      this.isPerCall = isPerCall;
    }

    /** Reports that a single expression exceeded the limit per call. */
    static Spent perCallLimit() {
      return new Spent(true, "operation cancelled: actual cost limit exceeded");
    }

    /** The message for the user whose object was validated. */
    public String text(String rule) {
      return isPerCall
          ? "'" + text() + "': no further validation rules will be run due to call cost exceeds limit for rule: " + rule
          : text();
    }
  }
}
