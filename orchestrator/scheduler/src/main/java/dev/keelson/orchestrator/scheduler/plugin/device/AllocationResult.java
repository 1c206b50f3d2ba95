package dev.keelson.orchestrator.scheduler.plugin.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.UUID;

/** Builds the {@code status.allocation} of a claim. */
final class AllocationResult {
  private AllocationResult() {}

  static ObjectNode of(ObjectNode claim, List<Pick> picks, String node) {
    var allocation = JsonNodeFactory.instance.objectNode();
    var devices = allocation.putObject("devices");
    for (var pick : picks) {
      var results = devices.withArrayProperty("results");
      // Unique without a random source: a claim is allocated at most once in each of its versions.
      var share = Metadata.uid(claim) + "/" + Metadata.resourceVersion(claim) + "/" + results.size();
      describe(results.addObject(), pick, share);
    }
    var byClass = new LinkedHashMap<String, List<Request>>();
    var requests = picks.stream().map(Pick::request).distinct().toList();
    requests.forEach(request ->
        byClass.computeIfAbsent(Metadata.name(request.deviceClass()), _ -> new ArrayList<>()).add(request));
    byClass.values().forEach(users -> users.getFirst().deviceClass().path("spec").path("config").forEach(config -> {
      var names = configure(devices, "FromClass", config).putArray("requests");
      users.forEach(request -> names.add(request.name()));
    }));
    claim.path("spec").path("devices").path("config").valueStream()
        .filter(config -> config.path("requests").isEmpty()
            || requests.stream().anyMatch(one -> one.isSubjectTo(config)))
        .forEach(config -> configure(devices, "FromClaim", config));
    var term = nodeTerm(picks, node);
    if (!term.isEmpty()) {
      allocation.putObject("nodeSelector").putArray("nodeSelectorTerms").add(term);
    }
    return allocation;
  }

  private static void describe(ObjectNode result, Pick pick, String share) {
    var id = pick.device().id();
    result.put("request", pick.request().name()).put("driver", id.driver()).put("pool", id.pool())
        .put("device", id.name());
    if (pick.request().isAdmin()) {
      result.put("adminAccess", true);
    }
    copy(pick.request().fields(), "tolerations", result);
    copy(pick.device().fields(), "bindingConditions", result);
    copy(pick.device().fields(), "bindingFailureConditions", result);
    if (pick.device().isShareable()) {
      result.put("shareID", UUID.nameUUIDFromBytes(share.getBytes(StandardCharsets.UTF_8)).toString());
    }
    pick.consumed().forEach((name, amount) -> result.withObjectProperty("consumedCapacity").put(name, amount.text()));
  }

  private static void copy(JsonNode from, String list, ObjectNode to) {
    if (!from.path(list).isEmpty()) {
      to.set(list, from.path(list).deepCopy());
    }
  }

  private static ObjectNode configure(ObjectNode devices, String source, JsonNode config) {
    var entry = devices.withArrayProperty("config").addObject().put("source", source);
    config.forEachEntry((name, value) -> entry.set(name, value.deepCopy()));
    return entry;
  }

  /** Selects the nodes that reach all of the devices. The selector of a slice or device has exactly one term. */
  private static ObjectNode nodeTerm(List<Pick> picks, String node) {
    var term = JsonNodeFactory.instance.objectNode();
    if (picks.stream().map(Pick::device)
        .anyMatch(device -> !device.reach().node().isEmpty() || device.fields().path("bindsToNode").asBoolean())) {
      term.putArray("matchFields").addObject().put("key", "metadata.name").put("operator", "In").putArray("values")
          .add(node);
      return term;
    }
    for (var list : List.of("matchExpressions", "matchFields")) {
      picks.stream().map(pick -> pick.device().reach().selector().path("nodeSelectorTerms").path(0).path(list))
          .flatMap(JsonNode::valueStream).distinct()
          .forEach(requirement -> term.withArrayProperty(list).add(requirement.<JsonNode>deepCopy()));
    }
    return term;
  }
}
