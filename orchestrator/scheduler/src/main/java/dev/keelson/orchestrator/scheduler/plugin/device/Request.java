package dev.keelson.orchestrator.scheduler.plugin.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.Budget;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.scheduler.snapshot.device.Device;
import dev.keelson.orchestrator.scheduler.snapshot.device.Selectors;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One way to satisfy a request of a claim: the request itself, or one of its {@code firstAvailable}.
 *
 * @param parent the name of the request
 * @param name as results have it: {@code request} or {@code request/subrequest}
 * @param rank among the alternatives; 0 is the preferred one
 */
record Request(String parent, String name, int rank, JsonNode fields, ObjectNode deviceClass) {
  /** The alternatives for a request, in their order. */
  static List<Request> alternatives(JsonNode request, List<ObjectNode> classes) {
    var parent = request.path("name").asText();
    if (request.has("exactly")) {
      return List.of(of(parent, parent, 0, request.path("exactly"), classes));
    }
    var all = new ArrayList<Request>();
    request.path("firstAvailable").forEach(each ->
        all.add(of(parent, parent + "/" + each.path("name").asText(), all.size(), each, classes)));
    if (all.isEmpty()) {
      throw new Unallocatable("request " + parent + ": unknown request type");
    }
    return all;
  }

  private static Request of(String parent, String name, int rank, JsonNode fields, List<ObjectNode> classes) {
    var mode = fields.path("allocationMode").asText("ExactCount");
    if (!mode.equals("ExactCount") && !mode.equals("All")) {
      throw new Unallocatable("request " + name + ": unsupported count mode " + mode);
    }
    var wanted = fields.path("deviceClassName").asText();
    return new Request(parent, name, rank, fields, classes.stream().filter(each -> Metadata.name(each).equals(wanted))
        .findFirst()
        .orElseThrow(() -> new Unallocatable("request " + name + ": device class " + wanted + " does not exist")));
  }

  boolean isForAll() {
    return fields.path("allocationMode").asText().equals("All");
  }

  long count() {
    return fields.path("count").asLong(1);
  }

  boolean isAdmin() {
    return fields.path("adminAccess").asBoolean();
  }

  /** Whether a constraint or a configuration of the claim is about this request. */
  boolean isSubjectTo(JsonNode entry) {
    var names = entry.path("requests");
    return names.isEmpty()
        || names.valueStream().map(JsonNode::asText).anyMatch(each -> each.equals(name) || each.equals(parent));
  }

  boolean selects(Device device, Selectors selectors, Budget budget) {
    return selects(deviceClass.path("spec"), "class " + Metadata.name(deviceClass), device, selectors, budget)
        && selects(fields, "request " + name, device, selectors, budget);
  }

  private static boolean selects(JsonNode holder, String source, Device device, Selectors selectors, Budget budget) {
    int index = 0;
    try {
      for (var selector : holder.path("selectors")) {
        if (!selectors.matches(selector.path("cel").path("expression").asText(), device, budget)) {
          return false;
        }
        index++;
      }
      return true;
    } catch (BadExpression failed) {
      throw new Unallocatable(source + ": selector #" + index + ": CEL runtime error: "
          + (budget.isSpent() ? "the pod's selectors exceed the cost limit of one attempt" : failed.text()));
    }
  }

  boolean tolerates(Device device) {
    return device.fields().path("taints").valueStream()
        .filter(taint -> Set.of("NoSchedule", "NoExecute").contains(taint.path("effect").asText()))
        .allMatch(taint -> fields.path("tolerations").valueStream().anyMatch(each -> tolerates(each, taint)));
  }

  private static boolean tolerates(JsonNode toleration, JsonNode taint) {
    return Stream.of("effect", "key").allMatch(field ->
            toleration.path(field).asText().isEmpty() || toleration.path(field).equals(taint.path(field)))
        && (toleration.path("operator").asText().equals("Exists")
            || toleration.path("value").asText().equals(taint.path("value").asText()));
  }
}
