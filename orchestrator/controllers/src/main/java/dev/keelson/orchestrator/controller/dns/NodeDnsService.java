package dev.keelson.orchestrator.controller.dns;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.value.KubeletNodes;
import java.util.List;

/**
 * The Service by which kube-proxy sends queries for the DNS address to agents. It has that address as a load balancer
 * IP, which the agents of all versions ignore because it is a cluster IP. So their own pods keep their local server.
 */
final class NodeDnsService {
  static final ObjectKey KEY = new ObjectKey("kube-system", KubeletNodes.DNS_SERVICE);
  /** Keeps other load balancers and the EndpointSlice controller away. */
  private static final String OWNER = "keelson.dev";
  private static final String CLASS = OWNER + "/" + KubeletNodes.DNS_SERVICE;

  private NodeDnsService() {}

  static boolean isOurs(JsonNode service) {
    return service.at("/spec/loadBalancerClass").asText().equals(CLASS);
  }

  static ObjectNode service(String dnsAddress) {
    var service = named();
    var spec = service.putObject("spec").put("type", "LoadBalancer").put("loadBalancerClass", CLASS)
        .put("allocateLoadBalancerNodePorts", false);
    spec.putArray("ipFamilies").add(family(dnsAddress));
    spec.set("ports", ports(53));
    return service;
  }

  static ObjectNode status(String dnsAddress) {
    var body = JsonNodeFactory.instance.objectNode();
    body.withObject("/status/loadBalancer").putArray("ingress").addObject().put("ip", dnsAddress);
    return body;
  }

  static ObjectNode slice(JsonNode service, List<String> agents) {
    var slice = named().put("addressType", family(agents.getFirst()));
    var metadata = Metadata.of(slice);
    metadata.putObject("labels").put("kubernetes.io/service-name", KEY.name())
        .put("endpointslice.kubernetes.io/managed-by", OWNER);
    metadata.putArray("ownerReferences").addObject().put("apiVersion", "v1").put("kind", "Service")
        .put("name", KEY.name()).put("uid", Metadata.uid(service));
    slice.set("ports", ports(KubeletNodes.DNS_PORT));
    for (var address : agents) {
      var endpoint = slice.withArrayProperty("endpoints").addObject();
      endpoint.putArray("addresses").add(address);
      endpoint.putObject("conditions").put("ready", true);
    }
    return slice;
  }

  private static ObjectNode named() {
    var object = JsonNodeFactory.instance.objectNode();
    object.putObject("metadata").put("namespace", KEY.namespace()).put("name", KEY.name());
    return object;
  }

  private static ArrayNode ports(int port) {
    var ports = JsonNodeFactory.instance.arrayNode();
    ports.addObject().put("name", "dns").put("protocol", "UDP").put("port", port);
    ports.addObject().put("name", "dns-tcp").put("protocol", "TCP").put("port", port);
    return ports;
  }

  private static String family(String address) {
    return IpSyntax.isV6(address) ? "IPv6" : "IPv4";
  }
}
