package dev.keelson.orchestrator.admission;

/** A validating plugin, which runs on the request's thread after validation. Implementations must be thread-safe. */
@FunctionalInterface
public interface Checker {
  /** Throws a {@link dev.keelson.orchestrator.status.Refusal} to reject the write. */
  void check(Review review);
}
