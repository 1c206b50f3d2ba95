package dev.keelson.agent.pod.environment;

import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServicePort;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The environment variables for services: Kubernetes' own, and those of the former Docker links. */
final class ServiceLinks {
  private ServiceLinks() {}

  /** Skips Services without a cluster IP. */
  static Map<String, String> of(List<Service> services) {
    var links = new LinkedHashMap<String, String>();
    for (var service : services) {
      var address = service.spec().clusterIP();
      if (!address.isEmpty() && !address.equals("None") && !service.spec().ports().isEmpty()) {
        add(links, service, address);
      }
    }
    return links;
  }

  private static void add(Map<String, String> links, Service service, String address) {
    var name = variable(service.name());
    var ports = service.spec().ports();
    links.put(name + "_SERVICE_HOST", address);
    links.put(name + "_SERVICE_PORT", Integer.toString(ports.getFirst().port()));
    for (var port : ports) {
      if (port.hasName()) {
        links.put(name + "_SERVICE_PORT_" + variable(port.name()), Integer.toString(port.port()));
      }
    }
    links.put(name + "_PORT", url(ports.getFirst(), address));
    ports.forEach(port -> addPort(links, name, port, address));
  }

  private static void addPort(Map<String, String> links, String name, ServicePort port, String address) {
    var protocol = protocol(port);
    var prefix = name + "_PORT_" + port.port() + "_" + protocol.toUpperCase(Locale.ROOT);
    links.put(prefix, url(port, address));
    links.put(prefix + "_PROTO", protocol);
    links.put(prefix + "_PORT", Integer.toString(port.port()));
    links.put(prefix + "_ADDR", address);
  }

  private static String url(ServicePort port, String address) {
    var host = address.contains(":") ? "[" + address + "]" : address;
    return protocol(port) + "://" + host + ":" + port.port();
  }

  private static String protocol(ServicePort port) {
    return (port.hasProtocol() ? port.protocolText() : "TCP").toLowerCase(Locale.ROOT);
  }

  private static String variable(String name) {
    return name.toUpperCase(Locale.ROOT).replace('-', '_');
  }
}
