package dev.keelson.orchestrator.admission;

/** A validating plugin. Runs after the object was found valid. */
@FunctionalInterface
public interface Checker {
  /**
   * Returns when the write is admitted.
   *
   * @throws dev.keelson.orchestrator.status.Refusal if the write is rejected
   */
  void check(Review review);
}
