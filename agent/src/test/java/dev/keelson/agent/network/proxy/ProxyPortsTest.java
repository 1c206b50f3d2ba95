package dev.keelson.agent.network.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.serving.metrics.Family;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProxyPortsTest {
  private static final String TIME = "2026-01-02 03:04:05.000000006 +0000 UTC";

  private static HealthPort.Response health(boolean healthy, String node, String path) {
    var known = Optional.of(Node.of(SampleCluster.read(node)));
    return new ProxyPorts(ProxySettings.Mode.NFTABLES, () -> healthy, () -> known,
        () -> Instant.parse("2026-01-02T03:04:05.000000006Z"), List::of).health(path);
  }

  @Test
  void a_balancer_hears_whether_the_node_leads_packets_on_and_stays() {
    var well = health(true, "{metadata: {}, spec: {taints: [{key: 'other'}]}}", "/healthz");
    assertEquals("200 OK", well.status());
    assertEquals("""
        {"lastUpdated": "%1$s","currentTime": "%1$s", "nodeEligible": true}""".formatted(TIME), well.body());
    assertEquals("503 Service Unavailable", health(false, "{}", "/healthz").status());
    var leaving = "{spec: {taints: [{key: 'ToBeDeletedByClusterAutoscaler'}]}}";
    assertEquals("503 Service Unavailable", health(true, leaving, "/healthz").status());
    assertEquals("503 Service Unavailable", health(true, "{metadata: {deletionTimestamp: 'x'}}", "/healthz").status());
    assertEquals("200 OK", health(true, leaving, "/livez").status());
    assertEquals("404 Not Found", health(true, "{}", "/").status());
  }

  @Test
  void people_hear_how_packets_are_led() throws Exception {
    var ports = new ProxyPorts(ProxySettings.Mode.IPTABLES, () -> true, Optional::empty, () -> Instant.EPOCH,
        () -> List.of(Family.gauge("rules", "", () -> 2)));
    assertTrue(ports.status("/metrics").body().endsWith("\nrules 2\n"));
    try (var port = HealthPort.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), ports::status);
        var client = new Socket(InetAddress.getLoopbackAddress(), port.port())) {
      client.getOutputStream().write("GET /proxyMode?x HTTP/1.1\r\nHost: n\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      var answer = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(answer.startsWith("HTTP/1.1 200 OK\r\n") && answer.endsWith("\r\n\r\niptables"), answer);
    }
  }
}
