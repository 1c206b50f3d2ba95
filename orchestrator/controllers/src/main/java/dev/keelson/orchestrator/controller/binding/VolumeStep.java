package dev.keelson.orchestrator.controller.binding;

import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;

/** The next action for a volume. */
sealed interface VolumeStep {
  /** It is to be in this phase, and nothing else. */
  record Phase(PersistentVolumePhase phase) implements VolumeStep {}

  /** Its claim must be processed again. */
  record WakeClaim() implements VolumeStep {}

  /** Its claim has another volume; it is free again. */
  record Free() implements VolumeStep {}

  /** Its claim is gone, and what was to happen then cannot be done. */
  record Fail(String reason, String message) implements VolumeStep {}
}
