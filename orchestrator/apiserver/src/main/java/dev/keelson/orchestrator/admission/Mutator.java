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

  /** The same, as the first of up to two passes over all plugins. */
  default FirstPass firstPass(Review review) {
    mutate(review);
    return new FirstPass(false, () -> mutate(review));
  }

  /**
   * What follows from a plugin's first pass.
   *
   * @param reinvokes whether it has made changes that the other plugins have to see
   * @param second its part of the second pass
   */
  record FirstPass(boolean reinvokes, Runnable second) {
    /** For a plugin that runs alone. */
    public void finish() {
      if (reinvokes) {
        second.run();
      }
    }
  }
}
