package dev.keelson.orchestrator.cel;

/** The maximum total cost of the expressions about one object, in CEL's units. Owned by one thread. */
public final class Budget {
  /** Of the rules for an object: about a second. */
  public static final long RULES = 10_000_000;

  /** For match conditions: about a quarter of a second. */
  public static final long CONDITIONS = 2_500_000;

  private long left;

  public Budget(long units) {
    this.left = units;
  }

  /** Whether something has cost more than there was. */
  public boolean isSpent() {
    return left < 0;
  }

  /** Nothing more is evaluated. */
  public void end() {
    left = -1;
  }

  /** Throws {@link Spent} when there is not as much. */
  public void spend(long units) {
    left -= units;
    if (left < 0) {
      throw new Spent(false, "validation failed due to running out of cost budget, no further validation rules will be"
          + " run");
    }
  }

  /** There is no evaluating any further. */
  public static final class Spent extends BadExpression {
    private static final long serialVersionUID = 1;

    private final boolean byOne;

    private Spent(boolean byOne, String text) {
      super(text);
      this.byOne = byOne;
    }

    /** An expression alone has cost too much. */
    static Spent byOne() {
      return new Spent(true, "operation cancelled: actual cost limit exceeded");
    }

    /** The message for the user whose object was validated. */
    public String text(String rule) {
      return byOne
          ? "'" + text() + "': no further validation rules will be run due to call cost exceeds limit for rule: " + rule
          : text();
    }
  }
}
