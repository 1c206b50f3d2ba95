package dev.keelson.agent.network.balancer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeldAddressesTest {
  private static final Set<String> ADDRESSES = Set.of("10.99.0.200", "10.99.0.201", "fd99::200");

  private final TestNetwork network = new TestNetwork();
  private Tools tools;
  private BalancerDevice device;

  @BeforeEach
  void build() throws Exception {
    network.build(1, 0).addSix();
    tools = network.machine(1).tools();
    device = new BalancerDevice(tools);
  }

  @AfterEach
  void close() throws Exception {
    network.close();
  }

  @Test
  void a_standby_takes_all_addresses_over_with_one_program(@TempDir Path directory) throws Exception {
    var log = directory.resolve("programs");
    var held = new HeldAddresses(network.machine(1).toolsLoggingTo(log));
    held.update(Set.of(), ADDRESSES);
    assertEquals(Set.of(), device.addresses());

    Files.delete(log);
    assertEquals(ADDRESSES, Set.copyOf(held.update(ADDRESSES, ADDRESSES).added()));
    assertEquals(List.of(), held.update(ADDRESSES, Set.of()).added());

    assertEquals(List.of("ip"), Files.readAllLines(log));
    assertEquals(ADDRESSES, device.addresses());
    assertTrue(tools.run("nft", "list", "table", "ip", "keelson-balancers").contains("10.99.0.201"));
  }

  @Test
  void a_deleted_device_is_back_after_a_recheck_or_the_next_change() throws Exception {
    var held = new HeldAddresses(tools);
    held.update(Set.of("10.99.0.200"), ADDRESSES);

    device.delete();
    held.recheck();
    assertEquals(List.of("10.99.0.200"), held.update(Set.of("10.99.0.200"), ADDRESSES).added());

    device.delete();
    assertEquals(ADDRESSES, Set.copyOf(held.update(ADDRESSES, Set.of()).added()));
    assertEquals(ADDRESSES, device.addresses());
  }

  @Test
  void a_refused_address_keeps_no_other_away_and_is_tried_again_only_at_a_recheck() throws Exception {
    tools.run("sysctl", "-qw", "net.ipv6.conf.default.disable_ipv6=1");
    var held = new HeldAddresses(tools);
    var change = held.update(ADDRESSES, Set.of());
    assertEquals(List.of("10.99.0.200", "10.99.0.201"), change.added());
    assertEquals(Set.of("fd99::200"), change.refused().keySet());

    tools.run("sysctl", "-qw", "net.ipv6.conf.keelson-lb.disable_ipv6=0");
    assertEquals(HeldAddresses.Change.NONE, held.update(ADDRESSES, Set.of()));
    held.recheck();
    assertEquals(List.of("fd99::200"), held.update(ADDRESSES, Set.of()).added());
  }

  @Test
  void an_address_that_is_already_gone_does_not_keep_the_others() throws Exception {
    new HeldAddresses(tools).update(ADDRESSES, Set.of());
    assertThrows(ToolFailure.class, () -> device.remove(List.of("10.99.0.7", "10.99.0.200", "fd99::200")));
    assertEquals(Set.of("10.99.0.201"), device.addresses());
  }

  @Test
  void the_next_agent_removes_what_a_standby_has_prepared() throws Exception {
    new HeldAddresses(tools).update(Set.of(), ADDRESSES);
    new HeldAddresses(tools).update(Set.of(), Set.of());
    assertEquals(Optional.empty(), device.find());
    assertFalse(tools.run("nft", "list", "tables").contains("keelson-balancers"));
  }
}
