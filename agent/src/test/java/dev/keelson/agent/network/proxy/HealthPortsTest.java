package dev.keelson.agent.network.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.ObjectKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HealthPortsTest {
  /** Nobody else is given the port of this while it is open, but who names the port may listen there. */
  private final Socket reserved = new Socket();

  @BeforeEach
  void reserve() throws IOException {
    reserved.setReuseAddress(true);
    reserved.bind(new InetSocketAddress(0));
  }

  @AfterEach
  void release() throws IOException {
    reserved.close();
  }

  private static String ask(int port) {
    try (var client = new Socket(InetAddress.getLoopbackAddress(), port)) {
      client.getOutputStream().write("GET /healthz HTTP/1.1\r\nHost: node\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8).replace("\r", "");
    } catch (IOException refused) {
      return "refused";
    }
  }

  private static void until(int port, String wanted) {
    var answer = ask(port);
    while (!answer.startsWith(wanted)) {
      Thread.onSpinWait();
      answer = ask(port);
    }
  }

  @Test
  void a_load_balancer_hears_whether_the_node_has_endpoints() throws Exception {
    var api = new MemoryApi();
    int port = reserved.getLocalPort();
    var spec = "{type: 'LoadBalancer', clusterIP: '10.96.1.1', externalTrafficPolicy: '%s', healthCheckNodePort: "
        + port + ", ports: [{port: 80}, {name: 'b', port: 81}]}";
    new SampleCluster().service("web", spec.formatted("Local")).endpoints(8080, "10.244.2.2").put(api);
    try (var services = ServiceCache.start(api, new Random(1));
        var _ = HealthPorts.start("m1", services, () -> true)) {
      until(port, "HTTP/1.1 503 Service Unavailable\n");
      new SampleCluster().service("web", spec.formatted("Local")).endpoints(8080, "10.244.1.2").put(api);
      until(port, "HTTP/1.1 200 OK\n");
      assertEquals("""
          HTTP/1.1 200 OK
          Content-Type: application/json
          X-Content-Type-Options: nosniff
          X-Load-Balancing-Endpoint-Weight: 1
          Content-Length: 114
          Connection: close

          {
          \t"service": {
          \t\t"namespace": "default",
          \t\t"name": "web"
          \t},
          \t"localEndpoints": 1,
          \t"serviceProxyHealthy": true
          }""", ask(port));
      new SampleCluster().service("web", spec.formatted("Cluster")).put(api);
      until(port, "refused");
    }
  }

  /** As after a gap: what is new is heard of first. */
  @Test
  void a_port_goes_to_the_next_service_although_that_was_there_before_the_other_went() throws Exception {
    var api = new MemoryApi();
    int port = reserved.getLocalPort();
    var spec = "{type: 'LoadBalancer', clusterIP: '10.96.1.1', externalTrafficPolicy: 'Local', healthCheckNodePort: "
        + port + ", ports: [{port: 80}]}";
    new SampleCluster().service("old", spec).endpoints(8080, "10.244.2.2").put(api);
    try (var services = ServiceCache.start(api, new Random(1));
        var _ = HealthPorts.start("m1", services, () -> true)) {
      until(port, "HTTP/1.1 503 Service Unavailable\n");
      new SampleCluster().service("next", spec).endpoints(8080, "10.244.1.2").put(api);
      api.remove(ResourceTypes.SERVICES, new ObjectKey("default", "old"));
      until(port, "HTTP/1.1 200 OK\n");
    }
  }
}
