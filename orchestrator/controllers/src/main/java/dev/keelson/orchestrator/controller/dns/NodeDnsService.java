package dev.keelson.orchestrator.controller.dns;

import dev.keelson.orchestrator.object.KubeletNodes;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.object.SliceLabels;
import dev.keelson.orchestrator.types.core.v1.IPFamily;
import dev.keelson.orchestrator.types.core.v1.LoadBalancerIngress;
import dev.keelson.orchestrator.types.core.v1.Protocol;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServicePort;
import dev.keelson.orchestrator.types.core.v1.ServiceSpec;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import dev.keelson.orchestrator.types.discovery.v1.AddressType;
import dev.keelson.orchestrator.types.discovery.v1.Endpoint;
import dev.keelson.orchestrator.types.discovery.v1.EndpointConditions;
import dev.keelson.orchestrator.types.discovery.v1.EndpointPort;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.List;

/**
 * Builds the Service through which kube-proxy sends queries for the DNS address to agents. It has that address as a
 * load balancer IP, which the agents of all versions ignore because it is a cluster IP. So their own pods keep their
 * local server.
 */
final class NodeDnsService {
  static final ObjectKey KEY = new ObjectKey("kube-system", KubeletNodes.DNS_SERVICE);
  /** Keeps other load balancers and the EndpointSlice controller away. */
  private static final String OWNER = "keelson.dev";
  private static final String CLASS = OWNER + "/" + KubeletNodes.DNS_SERVICE;

  private NodeDnsService() {}

  static boolean isOurs(Service service) {
    return service.spec().loadBalancerClass().orElse("").equals(CLASS);
  }

  static Service service(String dnsAddress) {
    return Service.empty().setMetadata(newMetadata()).setSpec(ServiceSpec.empty()
        .setType(ServiceType.LOAD_BALANCER).setLoadBalancerClass(CLASS).setAllocateLoadBalancerNodePorts(false)
        .setIpFamilies(List.of(IpSyntax.isV6(dnsAddress) ? IPFamily.IPV6 : IPFamily.IPV4))
        .setPorts(List.of(ServicePort.empty().setName("dns").setProtocol(Protocol.UDP).setPort(53),
            ServicePort.empty().setName("dns-tcp").setProtocol(Protocol.TCP).setPort(53))));
  }

  static Service status(String dnsAddress) {
    var body = Service.empty();
    body.editStatus().editLoadBalancer().editIngress().add(LoadBalancerIngress.empty().setIp(dnsAddress));
    return body;
  }

  static EndpointSlice slice(Service service, List<String> agents) {
    var metadata = newMetadata();
    metadata.editLabels().put(SliceLabels.SERVICE_NAME, KEY.name());
    metadata.editLabels().put(SliceLabels.MANAGED_BY, OWNER);
    metadata.editOwnerReferences()
        .add(OwnerReference.empty().setApiVersion("v1").setKind("Service").setName(KEY.name()).setUid(service.uid()));
    return EndpointSlice.empty().setMetadata(metadata)
        .setAddressType(IpSyntax.isV6(agents.getFirst()) ? AddressType.IPV6 : AddressType.IPV4)
        .setPorts(List.of(EndpointPort.empty().setName("dns").setProtocol(Protocol.UDP).setPort(KubeletNodes.DNS_PORT),
            EndpointPort.empty().setName("dns-tcp").setProtocol(Protocol.TCP).setPort(KubeletNodes.DNS_PORT)))
        .setEndpoints(agents.stream().map(address -> Endpoint.empty().setAddresses(List.of(address))
            .setConditions(EndpointConditions.empty().setReady(true))).toList());
  }

  private static ObjectMeta newMetadata() {
    return ObjectMeta.empty().setNamespace(KEY.namespace()).setName(KEY.name());
  }
}
