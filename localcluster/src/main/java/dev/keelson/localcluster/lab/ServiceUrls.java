package dev.keelson.localcluster.lab;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** The URLs at which the machine reaches a Service. */
final class ServiceUrls {
  private ServiceUrls() {}

  /** One for each TCP port: its node port, or else the cluster IP, to which the machine has a route. */
  static List<String> of(JsonNode service, String nodeAddress, boolean https) {
    var clusterIp = service.at("/spec/clusterIP").asText("");
    if (clusterIp.isEmpty() || clusterIp.equals("None")) {
      return List.of();
    }
    var host = clusterIp.contains(":") ? "[" + clusterIp + "]" : clusterIp;
    return service.at("/spec/ports").valueStream().filter(port -> port.path("protocol").asText("TCP").equals("TCP"))
        .map(port -> (https || port.path("port").asInt() == 443 ? "https://" : "http://") + (port.has("nodePort")
            ? nodeAddress + ":" + port.path("nodePort").asInt() : host + ":" + port.path("port").asInt())).toList();
  }
}
