package dev.keelson.orchestrator.operations.diagnosis.service;

import dev.keelson.orchestrator.status.Remedy.Target;
import dev.keelson.orchestrator.types.core.v1.ObjectReference;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import java.util.List;
import java.util.stream.Stream;

/**
 * An entry of an EndpointSlice.
 *
 * @param pods the pod behind it, or none
 * @param serving whether it still responds; matters while it terminates
 */
record Endpoint(String address, String node, List<Target> pods, List<Port> ports, boolean ready, boolean serving,
    boolean terminating) {
  /** Returns the endpoints of the first IP family that has any, so that a dual-stack pod counts once. */
  static List<Endpoint> of(ServiceFacts facts) {
    var slices = facts.slices().orElse(List.of());
    return facts.spec().ipFamilies().texts().stream().map(family -> slices.stream()
        .filter(slice -> slice.addressTypeText().equals(family)).flatMap(Endpoint::in).distinct().toList())
        .filter(endpoints -> !endpoints.isEmpty()).findFirst().orElse(List.of());
  }

  static Stream<Endpoint> in(EndpointSlice slice) {
    var ports = slice.ports().stream().map(Port::of).toList();
    return slice.endpoints().stream().map(entry -> {
      var conditions = entry.conditions();
      return new Endpoint(entry.addresses().stream().findFirst().orElse(""), entry.nodeName().orElse(""),
          pod(entry.targetRef()), ports, conditions.ready().orElse(true),
          conditions.serving().orElse(true), conditions.terminating().orElse(false));
    });
  }

  private static List<Target> pod(ObjectReference reference) {
    return reference.kind().equals("Pod")
        ? List.of(new Target("Pod", reference.namespace(), reference.name()))
        : List.of();
  }

  /** Returns the ready endpoints. Without any, a proxy falls back to serving, terminating ones; DNS does not. */
  static List<Endpoint> usable(List<Endpoint> all, boolean headless) {
    var ready = all.stream().filter(Endpoint::ready).toList();
    return ready.isEmpty() && !headless
        ? all.stream().filter(each -> each.serving() && each.terminating()).toList() : ready;
  }

  Step.Item item(String text) {
    return new Step.Item(text, pods);
  }
}
