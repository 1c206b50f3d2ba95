package dev.keelson.orchestrator.endpoint.proxy;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.relay.Backend;
import dev.keelson.orchestrator.relay.Backend.Role;
import dev.keelson.orchestrator.relay.Destination;
import dev.keelson.orchestrator.relay.Relay;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.ContainerPort;
import dev.keelson.orchestrator.types.core.v1.EndpointAddress;
import dev.keelson.orchestrator.types.core.v1.Endpoints;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServicePort;
import java.util.List;
import java.util.Optional;

/** Handles the proxy subresource of pods and services, by connecting to the pod directly. */
public final class ProxyEndpoints {
  private static final int HTTP_PORT = 80;

  private final Lookup lookup;
  private final Relay relay;

  public ProxyEndpoints(Lookup lookup, Relay relay) {
    this.lookup = lookup;
    this.relay = relay;
  }

  public void pod(ApiCall call, ServedVersion served) {
    var name = ProxyName.parse(call.target().name());
    var pod = Pod.of(served.find(call.target().namespace(), name.name()));
    var address = pod.status().podIP();
    if (address.isEmpty()) {
      throw Refusals.badRequest("address not allowed");
    }
    int port = name.port().isEmpty() ? firstPort(pod.spec()) : portNumber(name.port(), pod.spec());
    relay.forward(call, new Destination(new Backend(Role.POD, name.secure(), address, port), ProxyTarget.of(call)));
  }

  private static int firstPort(PodSpec spec) {
    return spec.containers().stream().flatMap(container -> container.ports().stream())
        .mapToInt(ContainerPort::containerPort).findFirst().orElse(HTTP_PORT);
  }

  private static int portNumber(String port, PodSpec spec) {
    if (port.matches("\\d{1,5}")) {
      return Integer.parseInt(port);
    }
    for (var container : spec.containers()) {
      for (var each : container.ports()) {
        if (each.name().equals(port)) {
          return each.containerPort();
        }
      }
    }
    throw Refusals.badRequest("invalid port \"" + port + "\"");
  }

  public void service(ApiCall call, ServedVersion served) {
    var name = ProxyName.parse(call.target().name());
    var service = Service.of(served.find(call.target().namespace(), name.name()));
    var port = portName(name.port(), service.spec().ports());
    var endpoints = lookup.findOrRead(Endpoints.TYPE, call.target().namespace(), name.name())
        .orElseThrow(() -> noEndpoints(name.name()));
    for (var subset : endpoints.subsets()) {
      var address = firstPodAddress(subset.addresses(), call.target().namespace());
      for (var each : subset.ports()) {
        if (each.name().equals(port) && address.isPresent()) {
          relay.forward(call, new Destination(
              new Backend(Role.POD, name.secure(), address.get(), each.port()), ProxyTarget.of(call)));
          return;
        }
      }
    }
    throw noEndpoints(name.name());
  }

  /** Returns the first address that belongs to a pod in the namespace; users can write any address into Endpoints. */
  Optional<String> firstPodAddress(List<EndpointAddress> addresses, String namespace) {
    for (var address : addresses) {
      var target = address.targetRef();
      var ip = address.ip();
      if (target.kind().equals("Pod") && target.namespace().equals(namespace)
          && lookup.findOrRead(Pod.TYPE, namespace, target.name()).filter(pod -> hasIp(pod, ip)).isPresent()) {
        return Optional.of(ip);
      }
    }
    return Optional.empty();
  }

  private static boolean hasIp(Pod pod, String ip) {
    var status = pod.status();
    return status.podIP().equals(ip) || status.podIPs().stream().anyMatch(each -> each.ip().equals(ip));
  }

  /** Returns the name of the requested service port, by which Endpoints list their ports. */
  private static String portName(String requested, List<ServicePort> ports) {
    for (var port : ports) {
      if (requested.isEmpty() || String.valueOf(port.port()).equals(requested) || port.name().equals(requested)) {
        return port.name();
      }
    }
    throw Refusals.unavailable("no service port \"" + requested + "\" found for service");
  }

  private static Refusal noEndpoints(String service) {
    return Refusals.unavailable("no endpoints available for service \"" + service + "\"");
  }
}
