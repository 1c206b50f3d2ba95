package dev.keelson.orchestrator.controller.binding;

import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;

/** The next action for a claim. */
sealed interface ClaimStep {
  /** The claim stays pending, without an event. */
  record Wait() implements ClaimStep {}

  /** The claim stays pending, and an event explains why. */
  record Report(EventType type, String reason, String message) implements ClaimStep {}

  /** Binds the claim to this volume, or completes a partly written binding. */
  record Bind(PersistentVolume volume) implements ClaimStep {}

  /** A provisioner creates its volume. */
  record Provision(String provisioner) implements ClaimStep {}

  record MarkLost(String reason, String message) implements ClaimStep {}
}
