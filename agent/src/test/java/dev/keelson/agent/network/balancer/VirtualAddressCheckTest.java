package dev.keelson.agent.network.balancer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.network.proxy.SampleCluster;
import dev.keelson.base.UserError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class VirtualAddressCheckTest {
  private static final JsonNode LINKS = SampleCluster.read("""
      {links: [
        {ifname: 'lo', link_type: 'loopback', addr_info: [{local: '127.0.0.1', prefixlen: 8}]},
        {ifname: 'eth0', link_type: 'ether', addr_info: [
          {local: '10.0.0.1', prefixlen: 24}, {local: '10.0.0.2', prefixlen: 24}, {local: 'fd00::1', prefixlen: 64},
          {local: '10.0.0.100', prefixlen: 32, valid_life_time: 4, deprecated: true},
          {local: 'fe80::1', prefixlen: 64, scope: 'link'}]},
        {ifname: 'eth1', link_type: 'ether', addr_info: [{local: '10.0.1.1', prefixlen: 24}]}]}
      """).path("links");

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.127", "10.0.0.254", "10.0.0.100", "fd00::ffff"})
  void an_address_in_the_machines_network_is_accepted_also_if_a_killed_server_left_it(String address) {
    assertEquals("eth0", VirtualAddressCheck.checkNetwork(address, "10.0.0.1", LINKS));
  }

  @ParameterizedTest
  @CsvSource({
      "api.test, 10.0.0.1, is not an IP address",
      "10.0.0.100/24, 10.0.0.1, is not an IP address",
      "10.0.0.1, 10.0.0.1, is an address of this machine",
      "10.0.0.2, 10.0.0.1, is an address of this machine",
      "10.0.1.100, 10.0.0.1, is not in the network of eth0",
      "fe80::2, 10.0.0.1, is not in the network of eth0",
      "10.0.0.0, 10.0.0.1, is reserved",
      "10.0.0.255, 10.0.0.1, is reserved",
      "127.0.0.2, 127.0.0.1, needs an Ethernet interface"})
  void others_are_refused_with_the_cause(String address, String own, String cause) {
    var refusal = assertThrows(UserError.class, () -> VirtualAddressCheck.checkNetwork(address, own, LINKS));
    assertTrue(String.valueOf(refusal.getMessage()).contains(address + " " + cause), refusal.getMessage());
  }
}
