package dev.keelson.localcluster.hub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Base64;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RegistryProxyTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Set<String> NODES = Set.of(LOOPBACK.getHostAddress());

  /** Responds only when the client has stopped sending. */
  private Relay registry;

  @BeforeEach
  void startRegistry() throws IOException {
    registry = Relay.listen(new InetSocketAddress(LOOPBACK, 0),
        client -> client.getOutputStream().write(client.getInputStream().readAllBytes()));
  }

  @AfterEach
  void stopRegistry() throws IOException {
    registry.close();
  }

  private String address() {
    return "127.0.0.1:" + registry.port();
  }

  private static String connect(String target, String key) {
    return "CONNECT " + target + " HTTP/1.1\r\nproxy-authorization: Basic "
        + Base64.getEncoder().encodeToString(("node:" + key).getBytes(UTF_8)) + "\r\n\r\n";
  }

  private static String exchange(Relay server, String request) throws IOException {
    try (server; var client = new Socket(LOOPBACK, server.port())) {
      client.getOutputStream().write(request.getBytes(UTF_8));
      client.shutdownOutput();
      return new String(client.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static String ask(Set<String> nodes, String registries, String request) throws IOException {
    var proxy = new RegistryProxy(nodes, "key", registries);
    return exchange(Relay.listen(new InetSocketAddress(LOOPBACK, 0), proxy::serve), request);
  }

  @Test
  void a_node_gets_a_tunnel_to_its_registry_or_to_the_stand_in() throws IOException {
    assertEquals("HTTP/1.1 200 connected\r\n\r\nhello", ask(NODES, "all", connect(address(), "key") + "hello"));
    assertEquals("HTTP/1.1 200 connected\r\n\r\nhello", ask(NODES, address(), connect("127.0.0.1:0", "key") + "hello"));
  }

  @Test
  void others_get_none() throws IOException {
    assertEquals("HTTP/1.1 403 only nodes may use this proxy\r\n\r\n", ask(NODES, "all", connect(address(), "guess")));
    assertEquals("", ask(Set.of("10.89.0.11"), "all", ""));
  }

  @Test
  void a_refusal_says_why() throws IOException {
    assertTrue(ask(NODES, "none", connect(address(), "key")).contains("KEELSON_REGISTRIES=none forbids"));
    assertTrue(ask(NODES, "all", connect("127.0.0.1", "key")).contains("400 this proxy takes CONNECT HOST:PORT only"));
    try (var reserved = new Socket()) {
      reserved.bind(new InetSocketAddress(LOOPBACK, 0));
      assertTrue(ask(NODES, "all", connect("127.0.0.1:" + reserved.getLocalPort(), "key"))
          .contains("this machine cannot connect to 127.0.0.1:"));
    }
  }

  @Test
  void a_registry_is_reachable_only_if_it_is_allowed() {
    assertTrue(new RegistryProxy(NODES, "key", "all").reaches(address()));
    assertFalse(new RegistryProxy(NODES, "key", "none").reaches(address()));
  }

  @Test
  void a_forwarded_port_carries_more_than_its_buffers() throws IOException {
    var text = "0123456789".repeat(300_000);
    assertEquals(text, exchange(new Forwarder().forward(0, new InetSocketAddress(LOOPBACK, registry.port())), text));
  }
}
