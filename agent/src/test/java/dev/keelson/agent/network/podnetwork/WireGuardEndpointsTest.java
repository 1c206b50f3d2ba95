package dev.keelson.agent.network.podnetwork;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.object.ClusterNetwork.Mode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WireGuardEndpointsTest {
  private final WireGuardEndpoints endpoints = new WireGuardEndpoints();

  private String round(int second, String present, long received, String... candidates) {
    var dump = "private\tpublic\t8473\toff\nkey\t(none)\t%s\t10.64.1.0/24\t0\t%d\t148\t25\n"
        .formatted(present, received);
    return endpoints.changes(Map.of("key", List.of(candidates)), WireGuardEndpoints.parse(dump),
        Instant.ofEpochSecond(second)).getOrDefault("key", "kept");
  }

  @Test
  void a_learned_endpoint_stays_until_its_peer_is_silent() {
    assertEquals("kept", round(0, "learned", 100, "a"));
    assertEquals("kept", round(170, "learned", 200, "b"));
    assertEquals("kept", round(340, "learned", 200, "b"));
    assertEquals("b", round(350, "learned", 200, "b"));
  }

  @Test
  void candidates_are_tried_in_turn_until_one_responds() {
    assertEquals("a", round(0, "(none)", 0, "a", "b"));
    assertEquals("kept", round(1, "a", 0, "a", "b"));
    assertEquals("b", round(30, "a", 0, "a", "b"));
    assertEquals("a", round(60, "b", 0, "a", "b"));
    assertEquals("kept", round(90, "a", 92, "a", "b"));
  }

  @Test
  void a_peer_is_followed_to_its_new_address_at_once() {
    assertEquals("kept", round(0, "a", 100, "a"));
    assertEquals("b", round(1, "a", 100, "b"));
    assertEquals("kept", round(1_000, "b", 100));
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      192.168.1.3, 203.0.113.9, 192.168.1.3:8473 203.0.113.9:8473
      192.168.2.3, 203.0.113.9, 203.0.113.9:8473 192.168.2.3:8473
      192.168.2.3, 203.0.113.1, 192.168.2.3:8473 203.0.113.1:8473
      192.168.2.3, 2001:db8::1, 192.168.2.3:8473
      """)
  void the_internal_address_comes_first_in_one_subnet_or_behind_one_router(
      String internal, String external, String expected) {
    var self = new Peer("a", List.of("192.168.1.2"), List.of());
    var peer = new Peer("b", List.of(internal), List.of());
    var topology = onEthernet(self, peer);
    assertEquals(expected,
        String.join(" ", WireGuardEndpoints.candidates(topology, List.of("203.0.113.1"), peer, List.of(external))));
  }

  @Test
  void full_packets_fit_the_pppoe_link_of_a_router() {
    var self = new Peer("a", List.of("192.168.1.2"), List.of());
    int headersOfFour = 60;
    assertTrue(WireGuard.mtu(onEthernet(self, self)) + headersOfFour <= 1_492);
  }

  private static Topology onEthernet(Peer self, Peer peer) {
    return new Topology(Mode.WIREGUARD, self, List.of(self, peer),
        List.of(new Underlay("eth0", "192.168.1.2", List.of("192.168.1.2/24"), 1_500)), MissingNode.getInstance(),
        OptionalInt.empty());
  }
}
