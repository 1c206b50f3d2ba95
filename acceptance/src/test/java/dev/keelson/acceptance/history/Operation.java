package dev.keelson.acceptance.history;

import java.util.Optional;

/**
 * One call on a register and when it happened.
 *
 * @param revision in the answer: of the register's content when it was read, else of the store
 * @param endedAtNanos {@link #NEVER} when the outcome is unknown: it may take effect at any later time, or never
 */
record Operation(Kind kind, long revision, long beganAtNanos, long endedAtNanos) {
  static final long NEVER = Long.MAX_VALUE;
  /** What a register holds before the first write. */
  static final String NOTHING = "";

  sealed interface Kind {
    record Read(String seen) implements Kind {}

    record Write(String value) implements Kind {}

    /** Writes the value if the register holds what is expected; empty when the client never learned the result. */
    record Swap(String expected, String value, Optional<Boolean> swapped) implements Kind {}
  }

  /** What it wrote, or may have written. */
  Optional<String> written() {
    return switch (kind) {
      case Kind.Read _ -> Optional.empty();
      case Kind.Write(var value) -> Optional.of(value);
      case Kind.Swap(var _, var value, var swapped) -> swapped.orElse(true) ? Optional.of(value) : Optional.empty();
    };
  }

  boolean outcomeIsKnown() {
    return endedAtNanos != NEVER;
  }

  /** What the register holds after this, or nothing when this cannot happen in that state. */
  Optional<String> after(String state) {
    return switch (kind) {
      case Kind.Read(var seen) -> seen.equals(state) ? Optional.of(state) : Optional.empty();
      case Kind.Write(var value) -> Optional.of(value);
      case Kind.Swap(var expected, var value, var swapped) -> {
        boolean swaps = expected.equals(state);
        if (swapped.isPresent() && swapped.get() != swaps) {
          yield Optional.empty();
        }
        yield Optional.of(swaps ? value : state);
      }
    };
  }
}
