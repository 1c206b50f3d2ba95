package dev.keelson.orchestrator.admission;

/** A mutating plugin, which runs on the request's thread before validation. Implementations must be thread-safe. */
@FunctionalInterface
public interface Mutator {
  /** May change the object in place, or throw a {@link dev.keelson.orchestrator.status.Refusal} to reject it. */
  void mutate(Review review);

  /** Mutates the object in the first of up to two passes over all plugins. */
  default FirstPass firstPass(Review review) {
    mutate(review);
    return new FirstPass(false, () -> mutate(review));
  }

  /**
   * The result of a plugin's first pass.
   *
   * @param reinvokes whether it has made changes that the other plugins have to see
   * @param second the plugin's work in the second pass (reinvocation)
   */
  record FirstPass(boolean reinvokes, Runnable second) {
    /** Runs the second pass if it is needed, for a plugin that is called without the others. */
    public void finish() {
      if (reinvokes) {
        second.run();
      }
    }
  }
}
