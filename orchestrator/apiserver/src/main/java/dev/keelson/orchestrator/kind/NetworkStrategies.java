package dev.keelson.orchestrator.kind;

import dev.keelson.orchestrator.allocate.CarryOver;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.core.v1.Protocol;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import dev.keelson.orchestrator.types.discovery.v1.Endpoint;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.types.networking.v1.IngressClass;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicy;

/**
 * The changes that the server makes to Services, EndpointSlices, NetworkPolicies and IngressClasses.
 *
 * <p>For 1.32, an empty protocol or scope means the default, as in earlier versions of Keelson. Kubernetes refuses it.
 */
final class NetworkStrategies {
  private NetworkStrategies() {}

  /** {@code deprecatedTopology} is read-only in v1. Endpoints that do not change keep what is stored. */
  static void slice(EndpointSlice slice, EndpointSlice old, Release release) {
    if (release == Release.V1_32) {
      slice.ports().forEach(port -> port.setProtocolIfUnset(Protocol.TCP));
      return;
    }
    boolean moved = !slice.endpoints().equals(old.endpoints());
    if (moved) {
      slice.endpoints().forEach(Endpoint::removeDeprecatedTopology);
    }
    // Kubernetes counts a change before it drops the field. Labels count because they name the Service.
    if (old.isPresent() && (moved || !slice.metadata().labels().equals(old.metadata().labels()))) {
      slice.editMetadata().setGeneration(old.metadata().generation() + 1);
    }
  }

  /** A Service that is no longer of type LoadBalancer loses the addresses of its load balancer. */
  static void service(Service service, Service old) {
    CarryOver.complete(service, old);
    if (service.spec().type() != ServiceType.LOAD_BALANCER) {
      InitialStatus.service(service);
    }
  }

  static void policy(NetworkPolicy policy, NetworkPolicy old, Release release) {
    if (release == Release.V1_32) {
      policy.spec().ingress().forEach(rule -> rule.ports().forEach(port -> port.setProtocolIfUnset(Protocol.TCP)));
      policy.spec().egress().forEach(rule -> rule.ports().forEach(port -> port.setProtocolIfUnset(Protocol.TCP)));
    }
  }

  static void ingressClass(IngressClass ingressClass, IngressClass old, Release release) {
    var parameters = ingressClass.spec().parameters();
    if (release == Release.V1_32 && parameters.isPresent()) {
      parameters.setScopeIfUnset("Cluster");
    }
  }
}
