package dev.keelson.orchestrator.convert;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;

/** Before apps/v1, a workload without a selector selected its template's labels. */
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
