package dev.keelson.orchestrator.allocate;

/**
 * The addresses and ports that were allocated for a Service that is about to be stored. Call one of the two methods
 * when the result of the write is known. If it is unknown, call neither; {@link Repair} finds out later.
 */
public interface Allocation {
  /** Commits after the Service was stored, and releases what only its previous state used. */
  void commit();

  /** Rolls back after the write has certainly failed, and releases what was allocated for it. */
  void rollBack();
}
