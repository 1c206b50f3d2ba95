package dev.keelson.orchestrator.operations.diagnosis.service;

import static dev.keelson.orchestrator.operations.diagnosis.service.Step.item;

import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.operations.diagnosis.service.Step.State;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import dev.keelson.orchestrator.value.IntOrString;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks the first steps of a packet's path: the Service's name, addresses and ports. */
final class AddressSteps {
  private static final String PROXY_NAME_LABEL = "service.kubernetes.io/service-proxy-name";

  private AddressSteps() {}

  /** The only step of a Service that needs no endpoints. */
  static Optional<Step> withoutEndpoints(ServiceFacts facts) {
    if (facts.spec().type() == ServiceType.EXTERNAL_NAME) {
      return Optional.of(alias(facts));
    }
    return Optional.of(facts).filter(_ -> facts.service().label(PROXY_NAME_LABEL).equals("node-dns"))
        .map(_ -> Step.of("Service", State.FINE,
            "Each node's agent responds to DNS queries at " + commaSeparated(facts.spec().clusterIPs())));
  }

  private static Step alias(ServiceFacts facts) {
    var alias = facts.spec().externalName();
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
    var addresses = facts.service().status().loadBalancer().ingress().stream()
        .map(each -> each.hasIp() ? each.ip() : each.hostname()).collect(Collectors.joining(", "));
    if (addresses.isEmpty()) {
      var type = facts.spec().loadBalancerClass().orElse("");
      return Step.of(title, State.BROKEN, "The load balancer has no address")
          .with(List.of(item("The cluster IP and the node ports do not need one.")))
          .remedy(type.isEmpty()
              ? "Give the servers a --load-balancer-pool with a free address, or use the type NodePort."
              : "Run the controller for the loadBalancerClass " + type + ", or recreate the Service without it.");
    }
    var ranges = commaSeparated(facts.spec().loadBalancerSourceRanges());
    return Step.of(title, State.FINE, "External clients connect to " + addresses)
        .with(ranges.isEmpty() ? List.of() : List.of(item("Only clients in " + ranges + " are accepted.")));
  }

  static Step service(ServiceFacts facts, ClusterNetwork network) {
    var title = "Service";
    var ports = facts.spec().ports().stream().map(port -> item("Port " + Port.of(port)
        + (facts.isHeadless() || !facts.hasSelector() ? "" : " to target port " + port.targetPort())
        + (port.hasNodePort() ? ", also on node port " + port.nodePort() : ""))).toList();
    if (facts.isHeadless()) {
      var step = Step.of(title, State.FINE, "Headless: " + dnsName(facts) + " resolves to the endpoints' addresses");
      return facts.spec().ports().stream().filter(port -> facts.hasSelector() && port.hasTargetPort()
          && port.targetPort() instanceof IntOrString.Int(var target) && target != port.port()).findFirst()
          .map(port -> Step.of(title, State.WARNING, "A headless Service does not translate port "
              + port.port() + " to " + port.targetPort())
              .remedy("Connect to port " + port.targetPort() + ", or make both ports the same.", facts.target()))
          .orElse(step).with(ports);
    }
    if (!network.serviceProxy() || facts.service().metadata().labels().containsKey(PROXY_NAME_LABEL)) {
      var cause = network.serviceProxy() ? "the label " + PROXY_NAME_LABEL : "--disable-kube-proxy";
      return Step.of(title, State.UNKNOWN, "Not checked: with " + cause + ", another proxy has to forward "
          + commaSeparated(facts.spec().clusterIPs())).with(ports);
    }
    return Step.of(title, State.FINE, dnsName(facts) + " resolves to " + commaSeparated(facts.spec().clusterIPs()))
        .with(ports);
  }

  private static String dnsName(ServiceFacts facts) {
    return facts.service().name() + "." + facts.namespace().name() + ".svc";
  }

  private static String commaSeparated(List<String> items) {
    return String.join(", ", items);
  }
}
