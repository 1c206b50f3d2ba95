package dev.keelson.orchestrator.operations.diagnosis.service;

import static dev.keelson.orchestrator.operations.diagnosis.service.Step.item;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.operations.diagnosis.service.Step.State;
import dev.keelson.orchestrator.value.ClusterNetwork;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The steps at which a packet arrives: the Service's name, addresses and ports. */
final class AddressSteps {
  private static final String OTHER_PROXY = "service.kubernetes.io/service-proxy-name";

  private AddressSteps() {}

  /** The only step of a Service that needs no endpoints. */
  static Optional<Step> withoutEndpoints(ServiceFacts facts) {
    if (facts.spec().path("type").asText("").equals("ExternalName")) {
      return Optional.of(alias(facts));
    }
    return Optional.of(facts).filter(_ -> otherProxy(facts).asText().equals("node-dns")).map(_ -> Step.of("Service",
        State.FINE, "Each node's agent responds to DNS queries at " + texts(facts.spec().path("clusterIPs"))));
  }

  private static JsonNode otherProxy(ServiceFacts facts) {
    return facts.service().path("metadata").path("labels").path(OTHER_PROXY);
  }

  private static Step alias(ServiceFacts facts) {
    var alias = facts.spec().path("externalName").asText("");
    if (IpSyntax.parse(alias).isPresent()) {
      return Step.of("DNS", State.BROKEN, "The externalName " + alias + " is looked up as a host name, not an address")
          .remedy("Use a host name, or a Service without a selector and an EndpointSlice with this address.",
              facts.target());
    }
    return Step.of("DNS", State.FINE, dnsName(facts) + " is a DNS alias for " + alias).with(List.of(
        item("Clients connect to that host directly; selector, ports and endpoints do not apply."),
        item("The host itself and the clients' egress policies were not checked.")));
  }

  static Step loadBalancer(ServiceFacts facts) {
    var title = "Load balancer";
    var addresses = facts.service().path("status").path("loadBalancer").path("ingress").valueStream()
        .map(each -> each.path("ip").asText(each.path("hostname").asText(""))).collect(Collectors.joining(", "));
    if (addresses.isEmpty()) {
      var type = facts.spec().path("loadBalancerClass").asText("");
      return Step.of(title, State.BROKEN, "The load balancer has no address")
          .with(List.of(item("The cluster IP and the node ports do not need one.")))
          .remedy(type.isEmpty()
              ? "Give the servers a --load-balancer-pool with a free address. The Service's events may give the cause."
              : "Run the controller for the loadBalancerClass " + type + ", or recreate the Service without it.");
    }
    var ranges = texts(facts.spec().path("loadBalancerSourceRanges"));
    return Step.of(title, State.FINE, "External clients connect to " + addresses)
        .with(ranges.isEmpty() ? List.of() : List.of(item("Only clients in " + ranges + " are accepted.")));
  }

  static Step service(ServiceFacts facts, ClusterNetwork network) {
    var title = "Service";
    var ports = facts.spec().path("ports").valueStream().map(port -> item("Port " + Port.of(port)
        + (facts.isHeadless() || !facts.hasSelector() ? "" : " to target port " + port.path("targetPort").asText())
        + (port.has("nodePort") ? ", also on node port " + port.path("nodePort").asInt() : ""))).toList();
    if (facts.isHeadless()) {
      var step = Step.of(title, State.FINE, "Headless: " + dnsName(facts) + " resolves to the endpoints' addresses");
      return facts.spec().path("ports").valueStream().filter(port -> facts.hasSelector()
          && port.path("targetPort").isInt() && !port.path("targetPort").equals(port.path("port"))).findFirst()
          .map(port -> Step.of(title, State.WARNING, "A headless Service does not translate port "
              + port.path("port") + " to " + port.path("targetPort"))
              .remedy("Connect to port " + port.path("targetPort") + ", or make both ports the same.", facts.target()))
          .orElse(step).with(ports);
    }
    if (!network.serviceProxy() || !otherProxy(facts).isMissingNode()) {
      var cause = network.serviceProxy() ? "the label " + OTHER_PROXY : "--disable-kube-proxy";
      return Step.of(title, State.UNKNOWN, "Not checked: with " + cause + ", another proxy has to forward "
          + texts(facts.spec().path("clusterIPs"))).with(ports);
    }
    return Step.of(title, State.FINE, dnsName(facts) + " resolves to " + texts(facts.spec().path("clusterIPs")))
        .with(ports);
  }

  private static String dnsName(ServiceFacts facts) {
    return Metadata.name(facts.service()) + "." + facts.namespace().name() + ".svc";
  }

  private static String texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
  }
}
