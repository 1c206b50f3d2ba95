package dev.keelson.setup.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NatHintTest {
  @ParameterizedTest
  @CsvSource(textBlock = """
      192.168.7.2, 203.0.113.1,   auto,      true
      192.168.7.2, 203.0.113.1,   WIREGUARD, false
      192.168.7.2, 203.0.113.1,   none,      false
      192.168.7.2, 10.0.0.1,      auto,      false
      192.168.7.2, server.test,   auto,      false
      192.168.7.2, [2001:db8::1], auto,      false
      203.0.113.2, 203.0.113.1,   auto,      false
      """)
  void a_private_node_of_a_public_server_gets_a_hint(String address, String host, String mode, boolean expected) {
    assertEquals(expected, NatHint.of(address, "https://" + host + ":6443", Map.of("pod-network", mode)).isPresent());
  }
}
