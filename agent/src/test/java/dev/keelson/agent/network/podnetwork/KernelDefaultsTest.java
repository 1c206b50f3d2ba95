package dev.keelson.agent.network.podnetwork;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KernelDefaultsTest {
  @TempDir
  Path net;

  private void set(String... settings) throws IOException {
    for (var setting : settings) {
      var halves = setting.split("=", 2);
      Files.createDirectories(net.resolve(halves[0]).getParent());
      Files.writeString(net.resolve(halves[0]), halves[1] + "\n");
    }
  }

  private Map<String, String> startAgent() throws IOException {
    set("ipv4/ip_forward=0", "ipv4/conf/eth0/forwarding=0", "ipv4/conf/all/route_localnet=0",
        "ipv6/conf/eth0/accept_ra=1", "ipv6/neigh/eth0/proxy_delay=80");
    var before = new KernelDefaults(net).read();
    set("ipv4/ip_forward=1", "ipv4/conf/eth0/forwarding=1", "ipv4/conf/all/route_localnet=1",
        "ipv6/conf/eth0/accept_ra=2", "ipv6/neigh/eth0/proxy_delay=0");
    return before;
  }

  @Test
  void what_the_agent_changed_is_restored() throws IOException {
    var before = startAgent();
    assertEquals(List.of(), new KernelDefaults(net).restore(before));
    assertEquals(before, new KernelDefaults(net).read());
  }

  @Test
  void forwarding_stays_on_for_a_device_that_appeared_later() throws IOException {
    var before = startAgent();
    set("ipv4/conf/docker0/forwarding=1");
    assertEquals(List.of("docker0"), new KernelDefaults(net).restore(before));
    var after = new KernelDefaults(net).read();
    assertEquals("1", after.get("ipv4/ip_forward"));
    assertEquals("0", after.get("ipv4/conf/all/route_localnet"));
  }

  @Test
  void a_value_of_the_administrator_stays() throws IOException {
    var before = startAgent();
    set("ipv6/conf/eth0/accept_ra=0");
    new KernelDefaults(net).restore(before);
    assertEquals("0", new KernelDefaults(net).read().get("ipv6/conf/eth0/accept_ra"));
  }
}
