package dev.keelson.orchestrator.convert;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;

/** Defaults a workload's selector to its template's labels, as the versions before apps/v1 did. */
final class Selectors {
  private Selectors() {}

  static ObjectNode fromTemplate(ObjectNode object) {
    var spec = ReplicaSet.of(object).spec(); // Deployments, DaemonSets and StatefulSets have these fields too
    if (!spec.hasSelector() && spec.template().metadata().hasLabels()) {
      spec.editSelector().setMatchLabels(spec.template().metadata().labels());
    }
    return object;
  }
}
