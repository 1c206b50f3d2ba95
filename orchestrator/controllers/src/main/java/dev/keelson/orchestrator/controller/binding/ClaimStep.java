package dev.keelson.orchestrator.controller.binding;

import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;

/** The next action for a claim. */
sealed interface ClaimStep {
  /** It stays without a volume, and there is nothing to report. */
  record Wait() implements ClaimStep {}

  /** It stays without a volume, and an event tells the user why. */
  record Report(EventType type, String reason, String message) implements ClaimStep {}

  /** It belongs together with this volume; whatever is not written of that yet is to be written. */
  record Bind(PersistentVolume volume) implements ClaimStep {}

  /** A provisioner creates its volume. */
  record Provision(String provisioner) implements ClaimStep {}

  /** Its volume is gone, with all data. */
  record Lose(String reason, String message) implements ClaimStep {}
}
