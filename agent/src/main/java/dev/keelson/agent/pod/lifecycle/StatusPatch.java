package dev.keelson.agent.pod.lifecycle;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.status.ResizeStatus;
import java.util.List;

/** Converts a report to a strategic merge patch, which keeps what others have written to the pod's status. */
final class StatusPatch {
  /** Merged item by item, they would keep the address of a sandbox that is gone. */
  private static final List<String> WHOLE = List.of("hostIPs", "podIPs");

  private StatusPatch() {}

  /** A copy of the status that also removes those conditions of a resize which it does not have. */
  static ObjectNode removingResizeConditions(ObjectNode status) {
    var patch = status.deepCopy();
    var present = Coverage.resizeConditions(status);
    ResizeStatus.CONDITIONS.stream().filter(type -> !present.contains(type))
        .forEach(type -> patch.withArrayProperty("conditions").addObject().put("type", type).put("$patch", "delete"));
    return patch;
  }

  static ObjectNode of(Report report) {
    var body = JsonNodeFactory.instance.objectNode();
    // For another pod of the same name, the patch is invalid.
    body.putObject("metadata").put("uid", report.uid());
    var status = body.putObject("status");
    status.setAll(report.status());
    for (var field : WHOLE) {
      if (status.path(field) instanceof ArrayNode addresses) {
        status.putArray(field).addAll(addresses).addObject().put("$patch", "replace");
      }
    }
    return body;
  }
}
