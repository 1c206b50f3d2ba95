package dev.keelson.orchestrator.scheduler.plugin.device;

import dev.keelson.orchestrator.types.core.v1.NodeSelectorOperator;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorRequirement;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorTerm;
import dev.keelson.orchestrator.types.resource.v1.AllocationConfigSource;
import dev.keelson.orchestrator.types.resource.v1.AllocationResult;
import dev.keelson.orchestrator.types.resource.v1.DeviceAllocationConfiguration;
import dev.keelson.orchestrator.types.resource.v1.DeviceAllocationResult;
import dev.keelson.orchestrator.types.resource.v1.DeviceRequestAllocationResult;
import dev.keelson.orchestrator.types.resource.v1.DeviceToleration;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.view.View;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.UUID;

/** Builds the {@code status.allocation} of a claim. */
final class Allocations {
  private Allocations() {}

  static AllocationResult of(ResourceClaim claim, List<Pick> picks, String node) {
    var allocation = AllocationResult.empty();
    var devices = allocation.editDevices();
    for (var pick : picks) {
      var results = devices.editResults();
      // Unique without a random source: a claim is allocated at most once in each of its versions.
      var share = claim.uid() + "/" + claim.metadata().resourceVersion() + "/" + results.size();
      results.add(result(pick, share));
    }
    var byClass = new LinkedHashMap<String, List<Request>>();
    var requests = picks.stream().map(Pick::request).distinct().toList();
    requests.forEach(request ->
        byClass.computeIfAbsent(request.deviceClass().name(), _ -> new ArrayList<>()).add(request));
    byClass.values().forEach(users -> users.getFirst().deviceClass().spec().config().forEach(config ->
        configure(devices, AllocationConfigSource.FROM_CLASS, config)
            .setRequests(users.stream().map(Request::name).toList())));
    claim.spec().devices().config().stream()
        .filter(config -> config.requests().isEmpty()
            || requests.stream().anyMatch(one -> one.isAmong(config.requests())))
        .forEach(config -> configure(devices, AllocationConfigSource.FROM_CLAIM, config));
    var term = nodeTerm(picks, node);
    if (!term.isEmpty()) {
      allocation.editNodeSelector().editNodeSelectorTerms().add(term);
    }
    return allocation;
  }

  private static DeviceRequestAllocationResult result(Pick pick, String share) {
    var id = pick.device().id();
    var result = DeviceRequestAllocationResult.empty().setRequest(pick.request().name()).setDriver(id.driver())
        .setPool(id.pool()).setDevice(id.name());
    if (pick.request().isAdmin()) {
      result.setAdminAccess(true);
    }
    var device = pick.device().fields();
    result.setTolerations(pick.request().fields().tolerations().stream().map(DeviceToleration::copy).toList())
        .setBindingConditions(device.bindingConditions())
        .setBindingFailureConditions(device.bindingFailureConditions());
    if (pick.device().isShareable()) {
      result.setShareID(UUID.nameUUIDFromBytes(share.getBytes(StandardCharsets.UTF_8)).toString());
    }
    return result.setConsumedCapacity(pick.consumed()).omitEmpty();
  }

  /** Copies all fields of a class's or a claim's configuration, including those of newer releases. */
  private static DeviceAllocationConfiguration configure(
      DeviceAllocationResult devices, AllocationConfigSource source, View config) {
    var entry = DeviceAllocationConfiguration.empty().setSource(source);
    entry.tree().setAll(config.copy().tree());
    devices.editConfig().add(entry);
    return entry;
  }

  /** Selects the nodes that reach all of the devices. The selector of a slice or device has exactly one term. */
  private static NodeSelectorTerm nodeTerm(List<Pick> picks, String node) {
    var term = NodeSelectorTerm.empty();
    if (picks.stream().map(Pick::device)
        .anyMatch(device -> !device.reach().node().isEmpty() || device.fields().bindsToNode().orElse(false))) {
      return term.setMatchFields(List.of(NodeSelectorRequirement.empty().setKey("metadata.name")
          .setOperator(NodeSelectorOperator.IN).setValues(List.of(node))));
    }
    var terms = picks.stream().flatMap(pick -> pick.device().reach().selector().nodeSelectorTerms().stream().limit(1))
        .map(NodeSelectorTerm::copy).toList();
    term.setMatchExpressions(terms.stream().flatMap(each -> each.matchExpressions().stream()).distinct().toList());
    term.setMatchFields(terms.stream().flatMap(each -> each.matchFields().stream()).distinct().toList());
    return term.omitEmpty();
  }
}
