package dev.keelson.agent.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.tool.TestNetwork;
import java.util.List;
import org.junit.jupiter.api.Test;

class KernelSettingsTest {
  @Test
  void finds_the_devices_with_router_advertisements() throws Exception {
    assertEquals(List.of("eth0"), KernelSettings.announced(new ObjectMapper().readTree("""
        [{"dst": "default", "gateway": "fe80::1", "dev": "eth0", "protocol": "ra"},
         {"dst": "default", "gateway": "fe80::2", "dev": "eth1", "protocol": "static"}]""")));
  }

  @Test
  void a_machine_that_begins_to_forward_keeps_its_own_way_out() throws Exception {
    try (var network = new TestNetwork().build(1, 0)) {
      var tools = network.machine(1).tools();
      tools.run("ip", "-6", "route", "add", "default", "via", "fe80::1", "dev", "eth0", "proto", "ra");
      KernelSettings.write(tools);
      assertEquals("1\n2\n1\n", tools.run("sysctl", "-n", "net.ipv6.conf.all.forwarding",
          "net.ipv6.conf.eth0.accept_ra", "net.ipv6.conf.cni0.accept_ra"), "no pod becomes a router");
    }
  }
}
