package dev.keelson.orchestrator.rules.check;

/** A check of a value against its old value. */
@FunctionalInterface
public interface Change<F extends FieldValue> {
  static <F extends FieldValue> Change<F> none() {
    return (value, old) -> {};
  }

  /** The old value is the same place in the old object. */
  void on(F value, F old);

  default Change<F> and(Change<F> other) {
    return (value, old) -> {
      on(value, old);
      other.on(value, old);
    };
  }

  /** The new value has to be right in itself, whatever it was. */
  static <F extends FieldValue> Change<F> rechecked(Check<F> check) {
    return (value, old) -> check.on(value);
  }
}
