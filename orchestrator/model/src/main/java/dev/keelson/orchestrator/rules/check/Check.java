package dev.keelson.orchestrator.rules.check;

/** A check of a value. Never throws if the value matches the schema. */
@FunctionalInterface
public interface Check<F extends FieldValue> {
  void on(F value);
}
