package dev.keelson.orchestrator.admission;

/** A mutating plugin. Runs before validation, in Kubernetes' order. */
@FunctionalInterface
public interface Mutator {
  /**
   * Changes the object in place, or leaves it.
   *
   * @throws dev.keelson.orchestrator.status.Refusal when the write is not admitted
   */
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
