package dev.keelson.orchestrator.controller.garbage;

import dev.keelson.orchestrator.types.ApiObject;

/** The finalizers for foreground deletion and for orphaning. */
final class Finalizers {
  static final String FOREGROUND = "foregroundDeletion";
  static final String ORPHAN = "orphan";

  private Finalizers() {}

  /** Whether its deletion waits for the garbage collector. */
  static boolean isWaiting(ApiObject object) {
    return isDeletingDependents(object) || isOrphaning(object);
  }

  /** Whether it is deleted after its blocking dependents (foreground deletion). */
  static boolean isDeletingDependents(ApiObject object) {
    return object.isDeleting() && object.metadata().finalizers().contains(FOREGROUND);
  }

  /** Whether it is deleted after its dependents have lost their reference to it. */
  static boolean isOrphaning(ApiObject object) {
    return object.isDeleting() && object.metadata().finalizers().contains(ORPHAN);
  }
}
