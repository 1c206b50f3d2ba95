package dev.keelson.orchestrator.scheduler.plugin.device;

import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.Budget;
import dev.keelson.orchestrator.scheduler.snapshot.device.PoolDevice;
import dev.keelson.orchestrator.scheduler.snapshot.device.Selectors;
import dev.keelson.orchestrator.types.resource.v1.DeviceAllocationMode;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import dev.keelson.orchestrator.types.resource.v1.DeviceRequest;
import dev.keelson.orchestrator.types.resource.v1.DeviceSelector;
import dev.keelson.orchestrator.types.resource.v1.DeviceTaint;
import dev.keelson.orchestrator.types.resource.v1.DeviceTaintEffect;
import dev.keelson.orchestrator.types.resource.v1.DeviceToleration;
import dev.keelson.orchestrator.types.resource.v1.DeviceTolerationOperator;
import dev.keelson.orchestrator.types.resource.v1.ExactDeviceRequest;
import java.util.ArrayList;
import java.util.List;

/**
 * One way to satisfy a request of a claim: the request itself, or one of its {@code firstAvailable}.
 *
 * @param parent the name of the request
 * @param name the name in allocation results: {@code request} or {@code request/subrequest}
 * @param rank the position among the alternatives; 0 is the preferred one
 * @param fields the request's fields; a subrequest has the same ones except for adminAccess
 */
record Request(String parent, String name, int rank, ExactDeviceRequest fields, DeviceClass deviceClass) {
  /** The alternatives for a request, in their order. */
  static List<Request> alternatives(DeviceRequest request, List<DeviceClass> classes) {
    var parent = request.name();
    if (request.hasExactly()) {
      return List.of(of(parent, parent, 0, request.exactly(), classes));
    }
    var all = new ArrayList<Request>();
    request.firstAvailable().forEach(each ->
        all.add(of(parent, parent + "/" + each.name(), all.size(), ExactDeviceRequest.of(each.json()), classes)));
    if (all.isEmpty()) {
      throw new Unallocatable("request " + parent + ": unknown request type");
    }
    return all;
  }

  private static Request of(
      String parent, String name, int rank, ExactDeviceRequest fields, List<DeviceClass> classes) {
    if (fields.allocationMode() == DeviceAllocationMode.UNRECOGNIZED) {
      throw new Unallocatable("request " + name + ": unsupported count mode " + fields.allocationModeText());
    }
    var wanted = fields.deviceClassName();
    return new Request(parent, name, rank, fields, classes.stream().filter(each -> each.name().equals(wanted))
        .findFirst()
        .orElseThrow(() -> new Unallocatable("request " + name + ": device class " + wanted + " does not exist")));
  }

  boolean isForAll() {
    return fields.allocationMode() == DeviceAllocationMode.ALL;
  }

  long count() {
    return fields.hasCount() ? fields.count() : 1;
  }

  boolean isAdmin() {
    return fields.adminAccess().orElse(false);
  }

  /** Whether the {@code requests} of a constraint or a configuration include this one. Empty means all. */
  boolean isAmong(List<String> requests) {
    return requests.isEmpty() || requests.contains(name) || requests.contains(parent);
  }

  boolean selects(PoolDevice device, Selectors selectors, Budget budget) {
    return selects(deviceClass.spec().selectors(), "class " + deviceClass.name(), device, selectors, budget)
        && selects(fields.selectors(), "request " + name, device, selectors, budget);
  }

  private static boolean selects(
      List<DeviceSelector> all, String source, PoolDevice device, Selectors selectors, Budget budget) {
    int index = 0;
    try {
      for (var selector : all) {
        if (!selectors.matches(selector.cel().expression(), device, budget)) {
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

  boolean tolerates(PoolDevice device) {
    return device.fields().taints().stream()
        .filter(taint -> taint.effect() == DeviceTaintEffect.NO_SCHEDULE
            || taint.effect() == DeviceTaintEffect.NO_EXECUTE)
        .allMatch(taint -> fields.tolerations().stream().anyMatch(each -> tolerates(each, taint)));
  }

  private static boolean tolerates(DeviceToleration toleration, DeviceTaint taint) {
    return (toleration.effect() == DeviceTaintEffect.UNSET || toleration.effect() == taint.effect())
        && (toleration.key().isEmpty() || toleration.key().equals(taint.key()))
        && (toleration.operator() == DeviceTolerationOperator.EXISTS || toleration.value().equals(taint.value()));
  }
}
