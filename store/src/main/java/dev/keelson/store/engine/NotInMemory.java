package dev.keelson.store.engine;

/** Thrown by reads that may only use memory, when memory alone does not answer them. */
public final class NotInMemory extends Exception {
  private static final long serialVersionUID = 1L;

  NotInMemory() {
    super("the read needs disk access", null, false, false); // ordinary, so without a stack
  }
}
