package dev.keelson.orchestrator.operations.diagnosis.service;

import static dev.keelson.orchestrator.operations.diagnosis.service.Step.count;
import static dev.keelson.orchestrator.operations.diagnosis.service.Step.item;

import dev.keelson.orchestrator.operations.diagnosis.service.Step.State;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.status.Remedy.Target;
import dev.keelson.orchestrator.types.core.v1.ServiceExternalTrafficPolicy;
import dev.keelson.orchestrator.types.core.v1.ServiceInternalTrafficPolicy;
import java.util.List;

/** Checks the steps in which a node chooses an endpoint: EndpointSlices, readiness and traffic policies. */
final class EndpointSteps {
  private EndpointSteps() {}

  static Step slices(ServiceFacts facts, List<Endpoint> endpoints) {
    var title = "EndpointSlices";
    if (facts.slices().isEmpty()) {
      return Step.forbidden(title, "endpointslices", facts.namespace().name());
    }
    if (endpoints.isEmpty()) {
      return withoutEndpoints(title, facts);
    }
    var slices = facts.slices().get().stream().map(slice -> item("has "
        + count(slice.endpoints().size(), slice.addressTypeText() + " endpoint"),
        Step.target("EndpointSlice", slice))).toList();
    return facts.spec().ports().stream().map(Port::of).filter(port -> !facts.isHeadless())
        .filter(port -> endpoints.stream().flatMap(endpoint -> endpoint.ports().stream())
            .noneMatch(each -> each.isNamed(port.name(), port.protocol()))).findFirst()
        .map(port -> Step.of(title, State.BROKEN, "No endpoint serves port " + port).remedy(facts.hasSelector()
            ? "Correct the targetPort." : "Give the EndpointSlice a port with the same name and protocol.",
            facts.target()))
        .orElseGet(() -> Step.of(title, State.FINE, "The Service has " + count(endpoints.size(), "endpoint")))
        .with(slices);
  }

  private static Step withoutEndpoints(String title, ServiceFacts facts) {
    var broken = Step.of(title, State.BROKEN, "The Service has no endpoints");
    if (!facts.hasSelector()) {
      return broken.remedy("Create an EndpointSlice of the Service's IP family with the label"
          + " kubernetes.io/service-name=" + facts.service().name() + ", or add a selector.", facts.target());
    }
    if (facts.pods().isEmpty()) {
      return broken.remedy("Check that running pods match the selector.", facts.target());
    }
    var selector = LabelSelector.ofLabels(facts.spec().selector());
    return facts.pods().get().stream()
        .filter(pod -> !PodPhases.isTerminal(pod) && selector.matches(pod.metadata().labels())).findFirst()
        .map(pod -> broken.remedy("A pod becomes an endpoint when it has an address. Check why the pods have not"
            + " started; if they run, check that the controllers do.", Step.target("Pod", pod)))
        .orElseGet(() -> Step.of(title, State.SKIPPED, "No pods, so no endpoints"));
  }

  static Step readiness(ServiceFacts facts, List<Endpoint> endpoints, List<Endpoint> usable) {
    var title = "Readiness";
    if (endpoints.isEmpty()) {
      return Step.of(title, State.SKIPPED, "No endpoints to check");
    }
    var unready = endpoints.stream().filter(each -> !each.ready()).toList();
    if (unready.isEmpty()) {
      return Step.of(title, State.FINE, facts.spec().publishNotReadyAddresses()
          ? "With publishNotReadyAddresses, all endpoints count as ready" : "All endpoints are ready");
    }
    int ready = endpoints.size() - unready.size();
    var summary = ready > 0 ? "Only " + ready + " of " + endpoints.size() + " endpoints " + (ready == 1 ? "is" : "are")
        + " ready" : usable.isEmpty() ? "No endpoint is ready" : "Only terminating endpoints receive traffic";
    return Step.of(title, usable.isEmpty() ? State.BROKEN : State.WARNING, summary)
        .with(unready.stream().map(each -> each.item("(" + each.address()
            + (each.terminating() ? ") is terminating" : ") is not ready"))).toList())
        .remedy("Check the pods' readiness probes and logs. An endpoint that is not ready gets no traffic.",
            unready.getFirst().pods().toArray(Target[]::new));
  }

  static Step trafficPolicy(ServiceFacts facts, List<Endpoint> usable) {
    var title = "Traffic policy";
    if (usable.isEmpty()) {
      return Step.of(title, State.SKIPPED, "No ready endpoints to choose from");
    }
    var nodes = usable.stream().map(Endpoint::node).filter(node -> !node.isEmpty()).distinct().sorted().toList();
    var items = nodes.stream().map(node -> item("has an endpoint", new Target("Node", "", node))).toList();
    if (isInternalLocal(facts)) {
      var client = facts.source().map(source -> source.pod().spec().nodeName());
      var remedy = "Set internalTrafficPolicy to Cluster, or run an endpoint on each client's node.";
      if (client.isEmpty()) {
        return Step.of(title, State.WARNING, "With internalTrafficPolicy: Local, only pods on "
            + count(nodes.size(), "node") + " can connect").with(items).remedy(remedy, facts.target());
      }
      return nodes.contains(client.get())
          ? Step.of(title, State.FINE, "internalTrafficPolicy: Local, and the client's node has an endpoint")
          : Step.of(title, State.BROKEN, "With internalTrafficPolicy: Local, the client's node needs an endpoint")
              .with(items).remedy(remedy, facts.target());
    }
    if (facts.spec().externalTrafficPolicy() == ServiceExternalTrafficPolicy.LOCAL && facts.source().isEmpty()) {
      return Step.of(title, State.FINE, "externalTrafficPolicy: Local: only these nodes accept external clients")
          .with(items);
    }
    return Step.of(title, State.FINE, facts.spec().hasTrafficDistribution()
        ? "Every node forwards traffic, to close endpoints if there are any" : "Every node forwards to all endpoints");
  }

  static boolean isInternalLocal(ServiceFacts facts) {
    return !facts.isHeadless() && facts.spec().internalTrafficPolicy() == ServiceInternalTrafficPolicy.LOCAL;
  }
}
