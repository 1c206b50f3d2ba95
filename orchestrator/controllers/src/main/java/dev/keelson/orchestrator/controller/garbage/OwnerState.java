package dev.keelson.orchestrator.controller.garbage;

/** The state of an owner. */
enum OwnerState {
  /** The owner exists. */
  SOLID,
  /** The owner is being deleted in the foreground, and waits for its dependents. */
  WAITING,
  /** The owner does not exist. */
  ABSENT,
  /** A cluster-scoped object refers to a namespaced owner. The object must be left alone. */
  INVALID
}
