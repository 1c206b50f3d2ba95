package dev.keelson.orchestrator.operations.diagnosis.service;

import static dev.keelson.orchestrator.operations.diagnosis.service.Step.item;

import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.operations.diagnosis.service.ServiceFacts.Source;
import dev.keelson.orchestrator.operations.diagnosis.service.Step.Item;
import dev.keelson.orchestrator.operations.diagnosis.service.Step.State;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.status.Remedy.Target;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodIP;
import dev.keelson.orchestrator.types.networking.v1.PolicyType;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks whether network policies drop a packet. Policies apply after the Service's address is translated. */
final class PolicySteps {
  private static final String EGRESS = "Egress policies";
  private static final String INGRESS = "Ingress policies";
  /** The limit on endpoint and port pairs, because each is checked against all policies of a namespace. */
  private static final int DESTINATIONS_MAX = 200;

  private record Destination(Party server, Port port, Isolation ingress) {}

  private PolicySteps() {}

  static List<Step> of(ServiceFacts facts, List<Endpoint> usable, ClusterNetwork network) {
    var all = destinations(facts, usable);
    if (all.isEmpty()) {
      return List.of(Step.of(INGRESS, State.SKIPPED, "No ready endpoints with ports to check"));
    }
    var steps = check(facts, all.subList(0, Math.min(all.size(), DESTINATIONS_MAX)));
    return steps.stream().map(step -> {
      if (!network.networkPolicy() && step.state() != State.FINE) {
        return Step.of(step.title(), State.UNKNOWN, "With --disable-network-policy, this applies only if another"
            + " engine enforces policies. " + step.summary()).with(step.items());
      }
      return all.size() > DESTINATIONS_MAX && step.state() == State.FINE && !step.items().isEmpty()
          ? Step.of(step.title(), State.UNKNOWN, "The first " + DESTINATIONS_MAX + " endpoint ports are allowed; the"
              + " others were not checked").with(step.items())
          : step;
    }).toList();
  }

  /** Returns up to one more than the limit, so that the caller can detect truncation. */
  private static List<Destination> destinations(ServiceFacts facts, List<Endpoint> usable) {
    var byAddress = new HashMap<String, Pod>();
    facts.pods().orElse(List.of()).stream().filter(pod -> !PodPhases.isTerminal(pod))
        .forEach(pod -> addresses(pod).forEach(address -> byAddress.put(address, pod)));
    var onlyNode = facts.source().filter(_ -> EndpointSteps.isInternalLocal(facts)).map(PolicySteps::node);
    return usable.stream().filter(endpoint -> onlyNode.map(endpoint.node()::equals).orElse(true)).flatMap(endpoint -> {
      var server = Party.of(endpoint.address(), Optional.ofNullable(byAddress.get(endpoint.address())),
          endpoint.node(), facts.namespace());
      var ingress = Isolation.of(server, PolicyType.INGRESS);
      return endpoint.ports().stream().map(port -> new Destination(server, port, ingress));
    }).limit(DESTINATIONS_MAX + 1).toList();
  }

  private static Stream<String> addresses(Pod pod) {
    return pod.status().podIPs().stream().map(PodIP::ip);
  }

  private static String node(Source source) {
    return source.pod().spec().nodeName();
  }

  private static List<Step> check(ServiceFacts facts, List<Destination> destinations) {
    if (facts.source().isEmpty()) {
      return List.of(unreadable(INGRESS, facts.namespace(), facts).orElseGet(() -> fromAnywhere(destinations)));
    }
    var source = facts.source().get();
    var isV6 = IpSyntax.isV6(destinations.getFirst().server().address());
    var address = addresses(source.pod()).filter(each -> IpSyntax.isV6(each) == isV6).findFirst()
        .filter(_ -> !PodPhases.isTerminal(source.pod()));
    if (address.isEmpty()) {
      return List.of(Step.of(EGRESS, State.BROKEN, "The client " + source.pod().name() + " has no IPv"
          + (isV6 ? 6 : 4) + " address").remedy("Choose a running pod.", Step.target("Pod", source.pod())));
    }
    var client = Party.of(address.get(), Optional.of(source.pod()), node(source), source.namespace());
    return List.of(
        unreadable(EGRESS, source.namespace(), facts).orElseGet(() -> fromClient(client, destinations, true)),
        unreadable(INGRESS, facts.namespace(), facts).orElseGet(() -> fromClient(client, destinations, false)));
  }

  private static Optional<Step> unreadable(String title, ServiceFacts.NamespaceFacts namespace, ServiceFacts facts) {
    if (namespace.policies().isEmpty()) {
      return Optional.of(Step.forbidden(title, "networkpolicies", namespace.name()));
    }
    return facts.pods().isEmpty() && !namespace.policies().get().isEmpty()
        ? Optional.of(Step.forbidden(title, "pods", facts.namespace().name())) : Optional.empty();
  }

  private static Step fromAnywhere(List<Destination> destinations) {
    var isolated = destinations.stream().filter(each -> !each.ingress().policies().isEmpty()).toList();
    if (isolated.isEmpty()) {
      return Step.of(INGRESS, State.FINE, "No NetworkPolicy isolates the endpoints");
    }
    var policies = items(isolated.stream().map(Destination::ingress));
    var closed = isolated.stream()
        .filter(each -> each.ingress().rulesFor(each.server(), each.port()).findAny().isEmpty()).toList();
    if (!closed.isEmpty()) {
      return blocked(INGRESS, "all clients", closed, destinations).with(policies).remedy("Add an ingress rule that"
          + " allows port " + portText(closed.getFirst()) + ".", firstPolicy(closed.getFirst().ingress()));
    }
    var peers = isolated.stream().map(each -> each.ingress().rulesFor(each.server(), each.port()).toList())
        .filter(rules -> rules.stream().noneMatch(rule -> rule.peers().isEmpty())).flatMap(List::stream).distinct()
        .flatMap(rule -> rule.peers().stream()).map(peer -> item("Allowed: " + Isolation.describe(peer)))
        .distinct().toList();
    return peers.isEmpty() ? Step.of(INGRESS, State.FINE, "NetworkPolicies allow all clients").with(policies)
        : Step.of(INGRESS, State.WARNING, "NetworkPolicies allow only some clients")
            .with(Stream.concat(policies.stream(), peers.stream()).toList())
            .remedy("Choose a client pod to check whether it is one of them.");
  }

  private static Step fromClient(Party client, List<Destination> destinations, boolean isEgress) {
    var title = isEgress ? EGRESS : INGRESS;
    var egress = Isolation.of(client, PolicyType.EGRESS);
    var policies = items(isEgress ? Stream.of(egress) : destinations.stream().map(Destination::ingress));
    if (policies.isEmpty()) {
      return Step.of(title, State.FINE, "No NetworkPolicy isolates the " + (isEgress ? "client" : "endpoints"));
    }
    if (destinations.stream().anyMatch(each ->
        isEgress ? egress.needsHiddenLabels(each.server()) : each.ingress().needsHiddenLabels(client))) {
      return Step.of(title, State.UNKNOWN, "Not checked: a policy selects by the labels of a namespace that you may not"
          + " get").with(policies);
    }
    var denied = destinations.stream().filter(each ->
        !(isEgress ? egress.allows(each.server(), each.port()) : each.ingress().allows(client, each.port()))).toList();
    if (denied.isEmpty()) {
      return Step.of(title, State.FINE, "NetworkPolicies allow the connection").with(policies);
    }
    var example = denied.getFirst();
    return blocked(title, "this client", denied, destinations).with(policies).remedy("Add an " + (isEgress
        ? "egress rule that allows port " + portText(example) + " of the endpoints."
        : "ingress rule that allows this client on port " + portText(example) + ".")
        + " Policies see the target port, not the Service's port.", firstPolicy(isEgress ? egress : example.ingress()));
  }

  /** The path is broken if a port is closed on all of its endpoints. */
  private static Step blocked(String title, String who, List<Destination> denied, List<Destination> all) {
    var summary = (title.equals(EGRESS) ? "Egress" : "Ingress") + " NetworkPolicies block " + who + " on port ";
    return denied.stream().filter(each -> countOnPort(denied, each) == countOnPort(all, each)).findFirst()
        .map(closed -> Step.of(title, State.BROKEN, summary + portText(closed)))
        .orElseGet(() -> Step.of(title, State.WARNING, summary + portText(denied.getFirst()) + " of some endpoints"));
  }

  private static long countOnPort(List<Destination> destinations, Destination example) {
    return destinations.stream().filter(each -> each.port().name().equals(example.port().name())).count();
  }

  private static String portText(Destination destination) {
    return destination.port().number() + "/" + destination.port().protocol();
  }

  private static Target firstPolicy(Isolation isolation) {
    return Step.target("NetworkPolicy", isolation.policies().getFirst());
  }

  private static List<Item> items(Stream<Isolation> isolations) {
    return isolations.flatMap(isolation -> isolation.policies().stream().map(policy -> item("isolates the "
        + (isolation.direction() == PolicyType.EGRESS ? "client" : "endpoints"), Step.target("NetworkPolicy", policy))))
        .distinct().toList();
  }
}
