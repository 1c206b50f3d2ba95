package dev.keelson.orchestrator.rules.network;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the fields of built-in kinds that hold IP addresses and CIDRs whose spelling may be ambiguous: IPv6 addresses,
 * and all CIDRs. Values that cannot be parsed are left out, because the rules of their kinds refuse them.
 */
public final class AddressFields {
  private AddressFields() {}

  /** Outside of the status. */
  public static List<FieldValue> addresses(String kind, FieldValue object) {
    return parseable(switch (kind) {
      case "Service" -> Stream.concat(items(object.at("spec", "clusterIPs")), items(object.at("spec", "externalIPs")));
      case "Endpoints" -> items(object.at("subsets"))
          .flatMap(subset -> Stream.concat(items(subset.at("addresses")), items(subset.at("notReadyAddresses"))))
          .map(address -> address.at("ip"));
      case "EndpointSlice" -> items(object.at("endpoints")).flatMap(endpoint -> items(endpoint.at("addresses")));
      case "Pod" -> ofPod(object.at("spec"));
      case "PodTemplate" -> ofPod(object.at("template", "spec"));
      case "DaemonSet", "Deployment", "Job", "ReplicaSet", "ReplicationController", "StatefulSet" ->
          ofPod(object.at("spec", "template", "spec"));
      case "CronJob" -> ofPod(object.at("spec", "jobTemplate").at("spec", "template", "spec"));
      default -> Stream.empty();
    });
  }

  public static List<FieldValue> statusAddresses(String kind, FieldValue object) {
    return parseable(switch (kind) {
      case "Service", "Ingress" -> items(object.at("status", "loadBalancer", "ingress")).map(each -> each.at("ip"));
      default -> Stream.empty();
    });
  }

  /** Spaces around a value are kept: only the source ranges of Services allow them. */
  public static List<FieldValue> networks(String kind, FieldValue object) {
    Stream<FieldValue> fields = switch (kind) {
      case "Service" -> items(object.at("spec", "loadBalancerSourceRanges"));
      case "Node" -> items(object.at("spec", "podCIDRs"));
      case "NetworkPolicy" -> Stream.concat(
          ofPeers(object.at("spec", "ingress"), "from"), ofPeers(object.at("spec", "egress"), "to"));
      default -> Stream.empty();
    };
    return fields.filter(field -> IpSyntax.network(field.text().strip()).isEmpty()).toList();
  }

  private static Stream<FieldValue> ofPod(FieldValue spec) {
    return Stream.concat(
        items(spec.at("dnsConfig", "nameservers")), items(spec.at("hostAliases")).map(alias -> alias.at("ip")));
  }

  private static Stream<FieldValue> ofPeers(FieldValue rules, String peers) {
    return items(rules).flatMap(rule -> items(rule.at(peers))).map(peer -> peer.at("ipBlock"))
        .flatMap(block -> Stream.concat(Stream.of(block.at("cidr")), items(block.at("except"))));
  }

  private static List<FieldValue> parseable(Stream<FieldValue> fields) {
    return fields.filter(field -> field.text().contains(":") && IpSyntax.parse(field.text()).isPresent()).toList();
  }

  private static Stream<FieldValue> items(FieldValue list) {
    return list.items().stream();
  }
}
