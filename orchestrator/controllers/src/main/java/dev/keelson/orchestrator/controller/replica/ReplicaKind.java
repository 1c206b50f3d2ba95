package dev.keelson.orchestrator.controller.replica;

import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;

/** The differences between ReplicaSets and ReplicationControllers. */
public enum ReplicaKind {
  REPLICA_SET,
  REPLICATION_CONTROLLER;

  String controller() {
    return switch (this) {
      case REPLICA_SET -> "replicaset";
      case REPLICATION_CONTROLLER -> "replicationcontroller";
    };
  }

  /** A ReplicationController is viewed as a ReplicaSet, whose fields it shares except for the {@link #selector}. */
  ObjectType<ReplicaSet> type() {
    ObjectType<?> stored = this == REPLICA_SET ? ReplicaSet.TYPE : ReplicationController.TYPE;
    return new ObjectType<>(stored.group(), stored.version(), stored.plural(), stored.kind(), ReplicaSet.VALUES);
  }

  LabelSelector selector(ReplicaSet owner) {
    return switch (this) {
      case REPLICA_SET -> LabelSelector.of(owner.spec().selector());
      case REPLICATION_CONTROLLER -> LabelSelector.ofLabels(ReplicationController.of(owner.json()).spec().selector());
    };
  }
}
