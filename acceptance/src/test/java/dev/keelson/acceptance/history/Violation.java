package dev.keelson.acceptance.history;

/** A promise that was broken, and how that shows. */
public record Violation(Promise promise, String evidence) {
  /** What every client may rely on. */
  public enum Promise {
    /** What was acknowledged is there, on every member, at its revision. */
    WRITES_STAY,
    /** Calls on one key have an order that explains every answer. */
    REGISTERS_ARE_LINEARIZABLE,
    /** Nobody sees half a transaction. */
    TRANSACTIONS_ARE_WHOLE,
    /** Every event comes once and in order. */
    WATCHES_ARE_WHOLE,
    /** All members hold the same. */
    MEMBERS_AGREE,
    /** A key stays while its lease is kept alive. */
    LEASES_HOLD,
    /** A lease that ended takes its keys with it. */
    LEASES_END,
    /** The index of the v2 API grows with every write, and names one write for ever. */
    INDEXES_GROW
  }

  @Override
  public String toString() {
    return promise + ": " + evidence;
  }
}
