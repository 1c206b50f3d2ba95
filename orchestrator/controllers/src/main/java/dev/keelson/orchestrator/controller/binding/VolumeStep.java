package dev.keelson.orchestrator.controller.binding;

import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;

/** The next action for a volume. */
sealed interface VolumeStep {
  /** Only sets the volume's phase. */
  record Phase(PersistentVolumePhase phase) implements VolumeStep {}

  /** Does nothing: the reconciliation of the claim completes the binding. */
  record AwaitClaim() implements VolumeStep {}

  /** Unbinds the volume, because its claim is bound to another. */
  record Unbind() implements VolumeStep {}

  /** The claim was deleted, and the reclaim policy cannot be carried out. */
  record Fail(String reason, String message) implements VolumeStep {}
}
