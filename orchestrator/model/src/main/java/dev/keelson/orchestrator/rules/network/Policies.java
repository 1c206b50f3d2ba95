package dev.keelson.orchestrator.rules.network;

import static dev.keelson.orchestrator.release.Release.V1_33;

import dev.keelson.orchestrator.rules.check.Addresses;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.networking.v1.IPBlockField;
import dev.keelson.orchestrator.rules.fields.networking.v1.NetworkPolicyField;
import dev.keelson.orchestrator.rules.fields.networking.v1.NetworkPolicyPeerField;
import dev.keelson.orchestrator.rules.fields.networking.v1.NetworkPolicyPortField;
import dev.keelson.orchestrator.rules.meta.LabelSelectors;
import dev.keelson.orchestrator.rules.pod.Ports;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.List;
import java.util.stream.Stream;

/** Validates network policies. */
final class Policies {
  private Policies() {}

  static void check(NetworkPolicyField policy) {
    var spec = policy.spec();
    LabelSelectors.check(spec.podSelector());
    for (var rule : spec.ingress()) {
      rule.ports().forEach(Policies::port);
      rule.from().forEach(Policies::peer);
    }
    for (var rule : spec.egress()) {
      rule.ports().forEach(Policies::port);
      rule.to().forEach(Policies::peer);
    }
    var types = spec.policyTypes();
    if (types.size() > 2) {
      types.invalid("may not specify more than two policyTypes");
    } else {
      types.forEach(type -> Values.supported(type,
          type.release().atLeast(V1_33) ? List.of("Ingress", "Egress") : List.of("Egress", "Ingress")));
    }
  }

  private static void port(NetworkPolicyPortField port) {
    Values.supportedIfPresent(port.protocol(), List.of("TCP", "UDP", "SCTP"));
    var number = port.port();
    var end = port.endPort();
    if (number.present()) {
      Ports.numberOrName(number);
    }
    if (!end.present()) {
      return;
    }
    if (!number.present() && port.release().atLeast(V1_33)) {
      end.invalid("may not be specified when `port` is not specified");
      return;
    }
    if (!number.present()) {
      number.required("must be specified when `endPort` is specified");
    } else if (number.node().isTextual()) {
      end.invalid("may not be specified when `port` is non-numeric");
      return;
    } else if (end.number() < number.number()) {
      end.with(number.node()).invalid("must be greater than or equal to `port`");
    }
    Values.portNumber(end);
  }

  private static void peer(NetworkPolicyPeerField peer) {
    var block = peer.ipBlock();
    var selectors = Stream.of(peer.podSelector(), peer.namespaceSelector()).filter(FieldValue::present).toList();
    selectors.forEach(LabelSelectors::check);
    if (block.present()) {
      block(block);
      if (!selectors.isEmpty()) {
        peer.forbidden("may not specify both ipBlock and another peer");
      }
    } else if (selectors.isEmpty()) {
      peer.required("must specify a peer");
    }
  }

  private static void block(IPBlockField block) {
    var network = block.cidr();
    if (network.blank()) {
      network.required("");
      return;
    }
    var problems = IpSyntax.cidrErrors(network.text());
    network.invalid(problems);
    if (!problems.isEmpty()) {
      return;
    }
    for (var part : block.except()) {
      Addresses.network(part);
      if (IpSyntax.cidrErrors(part.text()).isEmpty() && !IpSyntax.contains(network.text(), part.text())) {
        part.invalid("must be a strict subset of `cidr`");
      }
    }
  }
}
