package dev.keelson.agent.pod.lifecycle;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.status.ResizeStatus;
import dev.keelson.orchestrator.types.core.v1.HostIP;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodIP;
import dev.keelson.orchestrator.types.core.v1.PodStatus;

/** Converts a report to a strategic merge patch, which keeps what others have written to the pod's status. */
final class StatusPatch {
  private StatusPatch() {}

  /** Returns a copy of the status with directives that delete the resize conditions that it lacks. */
  static PodStatus removingResizeConditions(PodStatus status) {
    var patch = status.copy();
    var present = StatusComparison.resizeConditions(status);
    ResizeStatus.CONDITIONS.stream().filter(type -> !present.contains(type))
        .forEach(type -> patch.editConditions().add(PodCondition.of(directive("delete")).setType(type)));
    return patch;
  }

  static Pod of(Report report) {
    var body = Pod.empty();
    // The uid makes the patch invalid for another pod of the same name.
    body.editMetadata().setUid(report.uid());
    var status = report.status().shallowCopy();
    // Merged item by item, these would keep the address of a sandbox that is gone. The setters copy the shared lists.
    if (status.hasHostIPs()) {
      status.setHostIPs(status.hostIPs()).editHostIPs().add(HostIP.of(directive("replace")));
    }
    if (status.hasPodIPs()) {
      status.setPodIPs(status.podIPs()).editPodIPs().add(PodIP.of(directive("replace")));
    }
    return body.setStatus(status);
  }

  private static ObjectNode directive(String action) {
    return JsonNodeFactory.instance.objectNode().put("$patch", action);
  }
}
