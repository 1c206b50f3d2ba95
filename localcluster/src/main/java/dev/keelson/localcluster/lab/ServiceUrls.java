package dev.keelson.localcluster.lab;

import dev.keelson.orchestrator.types.core.v1.Protocol;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.util.List;

/** The URLs at which the machine reaches a Service. */
final class ServiceUrls {
  private ServiceUrls() {}

  /** Returns a URL for each TCP port, with the node port or else the cluster IP, to which the machine has a route. */
  static List<String> of(Service service, String nodeAddress, boolean https) {
    var clusterIp = service.spec().clusterIP();
    if (clusterIp.isEmpty() || clusterIp.equals("None")) {
      return List.of();
    }
    var host = clusterIp.contains(":") ? "[" + clusterIp + "]" : clusterIp;
    return service.spec().ports().stream().filter(port -> port.protocol().orElse(Protocol.TCP) == Protocol.TCP)
        .map(port -> (https || port.port() == 443 ? "https://" : "http://") + (port.hasNodePort()
            ? nodeAddress + ":" + port.nodePort() : host + ":" + port.port())).toList();
  }
}
