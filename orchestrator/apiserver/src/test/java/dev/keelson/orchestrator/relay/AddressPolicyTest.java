package dev.keelson.orchestrator.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.relay.Backend.Role;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AddressPolicyTest {
  private static final AddressPolicy USUAL = new AddressPolicy(
      List.of(at("127.0.0.1", 2379), at("0.0.0.0", 6443), at("10.89.0.11", 2380)), false);

  private static InetSocketAddress at(String address, int port) {
    return new InetSocketAddress(InetAddress.ofLiteral(address), port);
  }

  @ParameterizedTest
  @CsvSource({
      "10.244.1.7, 80, true, true",
      "10.89.0.11, 10250, true, true",
      "10.89.0.11, 2380, false, false",
      "2001:db8::7, 80, true, true",
      "127.0.0.1, 10250, false, true",
      "127.0.0.1, 2379, false, false",
      "127.9.9.9, 6443, false, false",
      "::1, 6443, false, false",
      "::ffff:127.0.0.1, 2379, false, false",
      "0.0.0.0, 80, false, false",
      "::, 80, false, false",
      "169.254.0.9, 80, false, false",
      "fe80::1, 80, false, false",
      "224.0.0.1, 80, false, false",
      "255.255.255.255, 80, false, false"})
  void users_are_sent_to_pods_and_agents_and_nowhere_else(String address, int port, boolean user, boolean server) {
    var there = InetAddress.ofLiteral(address);
    assertEquals(user, USUAL.allows(Role.POD, there, port));
    assertEquals(user, USUAL.allows(Role.PROXIED_AGENT, there, port));
    assertEquals(server, USUAL.allows(Role.AGENT, there, port));
  }

  @Test
  void a_cluster_on_one_machine_can_be_let_in_but_not_to_the_store() {
    var generous = new AddressPolicy(USUAL.own(), true).alsoDenying(at("127.0.0.1", 7));
    var here = InetAddress.getLoopbackAddress();
    assertEquals(List.of(true, false, false),
        List.of(80, 2379, 7).stream().map(port -> generous.allows(Role.POD, here, port)).toList());
  }
}
