package dev.keelson.orchestrator.rules.check;

/** A check of a value against its old value. */
@FunctionalInterface
public interface Change<F extends FieldValue> {
  static <F extends FieldValue> Change<F> none() {
    return (value, old) -> {};
  }

  /** Checks a value against the value at the same path in the old object. */
  void on(F value, F old);

  default Change<F> and(Change<F> other) {
    return (value, old) -> {
      on(value, old);
      other.on(value, old);
    };
  }

  /** Returns a check that validates the new value and ignores the old one. */
  static <F extends FieldValue> Change<F> rechecked(Check<F> check) {
    return (value, old) -> check.on(value);
  }
}
