package dev.keelson.orchestrator.webhook;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.types.admissionregistration.v1.ServiceReference;
import dev.keelson.orchestrator.types.core.v1.EndpointAddress;
import dev.keelson.orchestrator.types.core.v1.EndpointPort;
import dev.keelson.orchestrator.types.core.v1.Endpoints;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServicePort;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import dev.keelson.orchestrator.webhook.WebhookCaller.CallFailed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** Finds the endpoints of a service (ServiceReference). */
public final class ServiceAddress {
  private static final int HTTPS_PORT = 443;

  private ServiceAddress() {}

  /** Returns the service's DNS name, for which its certificates are issued. */
  public static String host(ServiceReference service) {
    return service.name() + "." + service.namespace() + ".svc";
  }

  /** Returns the URL for error messages. */
  public static String displayUrl(ServiceReference service) {
    return "https://" + host(service) + ":" + service.port().orElse(HTTPS_PORT) + path(service);
  }

  private static String path(ServiceReference service) {
    return service.path().orElse("/");
  }

  /** The URLs of the ready endpoints, at least one; in random order, so that all share the load. */
  public static List<String> endpointUrls(ServiceReference service, Lookup lookup, RandomGenerator random)
      throws CallFailed {
    var name = service.name();
    var namespace = service.namespace();
    var target = lookup.findOrRead(Service.TYPE, namespace, name)
        .orElseThrow(() -> new CallFailed("failed to call webhook: service \"" + name + "\" not found"));
    if (target.spec().type() == ServiceType.EXTERNAL_NAME) {
      return List.of("https://" + target.spec().externalName() + ":"
          + service.port().orElse(HTTPS_PORT) + path(service));
    }
    var port = port(service, target.spec().ports());
    var endpoints = lookup.findOrRead(Endpoints.TYPE, namespace, name);
    var urls = new ArrayList<String>();
    for (var subset : endpoints.orElse(Endpoints.ABSENT).subsets()) {
      subset.ports().stream().filter(each -> each.name().equals(port))
          .forEach(each -> subset.addresses().forEach(address -> urls.add(url(service, address, each))));
    }
    if (urls.isEmpty()) {
      throw new CallFailed("failed to call webhook: Post \"" + displayUrl(service)
          + "\": no endpoints available for service \"" + name + "\"");
    }
    Collections.shuffle(urls, random);
    return urls;
  }

  private static String url(ServiceReference service, EndpointAddress address, EndpointPort port) {
    var ip = address.ip();
    return "https://" + (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + port.port() + path(service);
  }

  /** Returns the name of the service port, by which Endpoints identify it. */
  private static String port(ServiceReference service, List<ServicePort> ports) throws CallFailed {
    int wanted = service.port().orElse(HTTPS_PORT);
    for (var port : ports) {
      if (port.port() == wanted) {
        return port.name();
      }
    }
    throw new CallFailed("failed to call webhook: no service port " + wanted + " found for service \""
        + service.name() + "\"");
  }
}
