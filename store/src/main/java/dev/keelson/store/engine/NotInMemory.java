package dev.keelson.store.engine;

/** Thrown by a read that must not block, when it would need the disk. */
public final class NotInMemory extends Exception {
  private static final long serialVersionUID = 1L;

  NotInMemory() {
    super("the read needs disk access", null, false, false); // an expected result, so without a stack trace
  }
}
