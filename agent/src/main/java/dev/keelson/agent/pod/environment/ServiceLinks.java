package dev.keelson.agent.pod.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The environment variables for services: Kubernetes' own, and those of the former Docker links. */
final class ServiceLinks {
  private ServiceLinks() {}

  /** Of services that have an address of the cluster. */
  static Map<String, String> of(List<ObjectNode> services) {
    var links = new LinkedHashMap<String, String>();
    for (var service : services) {
      var address = service.path("spec").path("clusterIP").asText("");
      if (!address.isEmpty() && !address.equals("None") && !service.path("spec").path("ports").isEmpty()) {
        add(links, service, address);
      }
    }
    return links;
  }

  private static void add(Map<String, String> links, ObjectNode service, String address) {
    var name = variable(Metadata.name(service));
    var ports = service.path("spec").path("ports");
    links.put(name + "_SERVICE_HOST", address);
    links.put(name + "_SERVICE_PORT", ports.path(0).path("port").asText());
    for (var port : ports) {
      if (port.hasNonNull("name")) {
        links.put(name + "_SERVICE_PORT_" + variable(port.path("name").asText()), port.path("port").asText());
      }
    }
    links.put(name + "_PORT", url(ports.path(0), address));
    ports.forEach(port -> addPort(links, name, port, address));
  }

  private static void addPort(Map<String, String> links, String name, JsonNode port, String address) {
    var protocol = protocol(port);
    var prefix = name + "_PORT_" + port.path("port").asText() + "_" + protocol.toUpperCase(Locale.ROOT);
    links.put(prefix, url(port, address));
    links.put(prefix + "_PROTO", protocol);
    links.put(prefix + "_PORT", port.path("port").asText());
    links.put(prefix + "_ADDR", address);
  }

  private static String url(JsonNode port, String address) {
    var host = address.contains(":") ? "[" + address + "]" : address;
    return protocol(port) + "://" + host + ":" + port.path("port").asText();
  }

  private static String protocol(JsonNode port) {
    return port.path("protocol").asText("TCP").toLowerCase(Locale.ROOT);
  }

  private static String variable(String name) {
    return name.toUpperCase(Locale.ROOT).replace('-', '_');
  }
}
