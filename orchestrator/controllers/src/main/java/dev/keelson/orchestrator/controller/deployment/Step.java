package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;

/** One action for a ReplicaSet. */
sealed interface Step {
  record Create(ReplicaSet set) implements Step {}

  /** Updates a ReplicaSet from the observed to the desired version. */
  record Write(ReplicaSet before, ReplicaSet after) implements Step {}

  record Delete(ReplicaSet set) implements Step {}
}
