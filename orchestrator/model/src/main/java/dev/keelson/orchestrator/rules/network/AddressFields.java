package dev.keelson.orchestrator.rules.network;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.apps.v1.DeploymentField;
import dev.keelson.orchestrator.rules.fields.batch.v1.CronJobField;
import dev.keelson.orchestrator.rules.fields.core.v1.EndpointsField;
import dev.keelson.orchestrator.rules.fields.core.v1.NodeField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodTemplateField;
import dev.keelson.orchestrator.rules.fields.core.v1.ServiceField;
import dev.keelson.orchestrator.rules.fields.discovery.v1.EndpointSliceField;
import dev.keelson.orchestrator.rules.fields.networking.v1.IngressField;
import dev.keelson.orchestrator.rules.fields.networking.v1.NetworkPolicyField;
import dev.keelson.orchestrator.rules.fields.networking.v1.NetworkPolicySpecField;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the fields of built-in kinds that hold IP addresses and CIDRs whose spelling may be ambiguous: IPv6 addresses,
 * and all CIDRs. Values that cannot be parsed are left out, because the rules of their kinds refuse them.
 */
public final class AddressFields {
  private AddressFields() {}

  /** Returns the address fields outside the status. */
  public static List<FieldValue> addresses(String kind, FieldValue object) {
    return validIpv6(switch (kind) {
      case "Service" -> {
        var spec = ServiceField.of(object).spec();
        yield Stream.concat(spec.clusterIPs().stream(), spec.externalIPs().stream());
      }
      case "Endpoints" -> EndpointsField.of(object).subsets().stream()
          .flatMap(subset -> Stream.concat(subset.addresses().stream(), subset.notReadyAddresses().stream()))
          .map(address -> address.ip());
      case "EndpointSlice" ->
          EndpointSliceField.of(object).endpoints().stream().flatMap(endpoint -> endpoint.addresses().stream());
      case "Pod" -> podAddresses(PodField.of(object).spec());
      case "PodTemplate" -> podAddresses(PodTemplateField.of(object).template().spec());
      case "DaemonSet", "Deployment", "Job", "ReplicaSet", "ReplicationController", "StatefulSet" ->
          podAddresses(DeploymentField.of(object).spec().template().spec()); // all have their template in this place
      case "CronJob" -> podAddresses(CronJobField.of(object).spec().jobTemplate().spec().template().spec());
      default -> Stream.empty();
    });
  }

  public static List<FieldValue> statusAddresses(String kind, FieldValue object) {
    return validIpv6(switch (kind) {
      case "Service" -> ServiceField.of(object).status().loadBalancer().ingress().stream().map(each -> each.ip());
      case "Ingress" -> IngressField.of(object).status().loadBalancer().ingress().stream().map(each -> each.ip());
      default -> Stream.empty();
    });
  }

  /** Returns the CIDR fields. Ignores spaces around a value, which Services allow in their source ranges. */
  public static List<FieldValue> networks(String kind, FieldValue object) {
    Stream<FieldValue> fields = switch (kind) {
      case "Service" -> ServiceField.of(object).spec().loadBalancerSourceRanges().stream();
      case "Node" -> NodeField.of(object).spec().podCIDRs().stream();
      case "NetworkPolicy" -> peerCidrs(NetworkPolicyField.of(object).spec());
      default -> Stream.empty();
    };
    return fields.filter(field -> IpSyntax.cidrErrors(field.text().strip()).isEmpty()).toList();
  }

  private static Stream<FieldValue> podAddresses(PodSpecField spec) {
    return Stream.concat(spec.dnsConfig().nameservers().stream(), spec.hostAliases().stream().map(alias -> alias.ip()));
  }

  private static Stream<FieldValue> peerCidrs(NetworkPolicySpecField spec) {
    var sources = spec.ingress().stream().flatMap(rule -> rule.from().stream());
    var destinations = spec.egress().stream().flatMap(rule -> rule.to().stream());
    return Stream.concat(sources, destinations).map(peer -> peer.ipBlock())
        .flatMap(block -> Stream.concat(Stream.of(block.cidr()), block.except().stream()));
  }

  private static List<FieldValue> validIpv6(Stream<FieldValue> fields) {
    return fields.filter(field -> field.text().contains(":") && IpSyntax.parse(field.text()).isPresent()).toList();
  }
}
