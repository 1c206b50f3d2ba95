package dev.keelson.orchestrator.operations.diagnosis.service;

import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.operations.diagnosis.service.Step.State;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The steps of a packet from a client to a Service's endpoints. The components are named as in the JSON response.
 *
 * @param state the state of the worst step
 */
public record PacketPath(State state, String headline, List<Step> steps) {
  public static PacketPath of(ServiceFacts facts, ClusterNetwork network) {
    var only = AddressSteps.withoutEndpoints(facts);
    if (only.isPresent()) {
      return new PacketPath(only.get().state(), only.get().summary(), List.of(only.get()));
    }
    var steps = new ArrayList<Step>();
    if (facts.spec().type() == ServiceType.LOAD_BALANCER && facts.source().isEmpty()) {
      steps.add(AddressSteps.loadBalancer(facts));
    }
    steps.add(AddressSteps.service(facts, network));
    steps.addAll(SelectorSteps.of(facts));
    var endpoints = Endpoint.of(facts);
    var usable = Endpoint.usable(endpoints, facts.isHeadless());
    steps.add(EndpointSteps.slices(facts, endpoints));
    steps.add(EndpointSteps.readiness(facts, endpoints, usable));
    if (!facts.isHeadless()) {
      steps.add(EndpointSteps.trafficPolicy(facts, usable));
    }
    steps.addAll(PolicySteps.of(facts, usable, network));
    // If several steps are equally bad, the first is the cause.
    var worst = steps.stream().max(Comparator.comparing(Step::state)).orElseThrow();
    var reaches = "Traffic reaches " + Step.count(usable.size(), "endpoint");
    return new PacketPath(worst.state(), switch (worst.state()) {
      case BROKEN, WARNING -> worst.summary();
      case UNKNOWN -> "No problem was found, but some steps could not be checked";
      case FINE, SKIPPED -> reaches;
    }, steps);
  }
}
