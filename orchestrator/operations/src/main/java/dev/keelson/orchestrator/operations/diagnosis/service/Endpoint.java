package dev.keelson.orchestrator.operations.diagnosis.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.status.Remedy.Target;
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
  /** Those of the first of the Service's IP families that has any, so that a dual-stack pod counts once. */
  static List<Endpoint> of(ServiceFacts facts) {
    var slices = facts.slices().orElse(List.of());
    return facts.spec().path("ipFamilies").valueStream().map(family -> slices.stream()
        .filter(slice -> slice.path("addressType").equals(family)).flatMap(Endpoint::in).distinct().toList())
        .filter(endpoints -> !endpoints.isEmpty()).findFirst().orElse(List.of());
  }

  private static Stream<Endpoint> in(ObjectNode slice) {
    var ports = slice.path("ports").valueStream().map(Port::of).toList();
    return slice.path("endpoints").valueStream().map(entry -> {
      var conditions = entry.path("conditions");
      return new Endpoint(entry.path("addresses").path(0).asText(), entry.path("nodeName").asText(""),
          pod(entry.path("targetRef")), ports, conditions.path("ready").asBoolean(true),
          conditions.path("serving").asBoolean(true), conditions.path("terminating").asBoolean(false));
    });
  }

  private static List<Target> pod(JsonNode reference) {
    return reference.path("kind").asText("").equals("Pod")
        ? List.of(new Target("Pod", reference.path("namespace").asText(""), reference.path("name").asText("")))
        : List.of();
  }

  /** The ready ones. If there are none, a proxy uses those that still respond while they terminate; DNS does not. */
  static List<Endpoint> usable(List<Endpoint> all, boolean headless) {
    var ready = all.stream().filter(Endpoint::ready).toList();
    return ready.isEmpty() && !headless
        ? all.stream().filter(each -> each.serving() && each.terminating()).toList() : ready;
  }

  Step.Item item(String text) {
    return new Step.Item(text, pods);
  }
}
