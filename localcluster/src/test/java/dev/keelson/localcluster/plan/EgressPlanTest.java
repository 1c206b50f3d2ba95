package dev.keelson.localcluster.plan;

import static dev.keelson.localcluster.plan.Examples.HOST;
import static dev.keelson.localcluster.plan.Examples.NOTHING;
import static dev.keelson.localcluster.plan.Examples.SECRETS;
import static dev.keelson.localcluster.plan.Examples.all;
import static dev.keelson.localcluster.plan.Examples.commands;
import static dev.keelson.localcluster.plan.Examples.layout;
import static dev.keelson.localcluster.plan.Examples.written;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.localcluster.plan.Host.Firewall;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class EgressPlanTest {
  private static final Layout EGRESS = layout(Map.of(Setting.EGRESS, "true"));
  private static final String TABLE = EgressPlan.table(EGRESS);
  private static final String WAS_OFF = "keelson-local-forwarding-was-off";
  private static final String FORWARDING = ">/proc/sys/net/ipv4/ip_forward";

  private static String removal(String... tables) {
    return commands(EgressPlan.remove(EGRESS, new Firewall(true, Set.of(tables), List.of())));
  }

  @Test
  void without_egress_the_hub_has_no_way_out_and_the_machine_no_rule() {
    var steps = new UpPlan(layout(Map.of()), HOST).start(NOTHING, SECRETS);
    assertTrue(commands(steps).contains("route add unreachable default"));
    assertEquals(Set.of("ip", "nsenter"),
        all(Step.Run.class, steps).stream().map(run -> run.command().getFirst()).collect(Collectors.toSet()));
    assertEquals("", written("resolv.conf", steps).text());
  }

  @Test
  void with_egress_the_hub_routes_by_the_machine_which_masquerades() {
    var steps = new UpPlan(EGRESS, HOST).start(NOTHING, SECRETS);
    assertTrue(commands(steps).matches("(?s).*default via 10.89.0.2\n.*saddr 10.89.0.0/24 .* masquerade.*"));
    assertEquals("nameserver 192.168.1.1\n", written("resolv.conf", steps).text());
  }

  @Test
  void forwarding_is_recorded_before_it_is_turned_on() {
    assertTrue(commands(EgressPlan.add(EGRESS, Firewall.UNKNOWN))
        .endsWith(WAS_OFF + "\nsh -c echo 1 " + FORWARDING + "\n"));
    assertFalse(commands(EgressPlan.add(EGRESS, new Firewall(true, Set.of(), List.of()))).contains(WAS_OFF));
  }

  @Test
  void forwarding_is_turned_off_by_the_last_user_if_it_was_off() {
    assertTrue(removal(TABLE, WAS_OFF).contains("echo 0 " + FORWARDING));
    var onlyTheTable = "nft -f -\ndelete table ip " + TABLE + "\n";
    assertEquals(onlyTheTable, removal(TABLE));
    assertEquals(onlyTheTable, removal(TABLE, WAS_OFF, "keelson-local-k00000"));
    assertEquals(onlyTheTable, removal(TABLE, WAS_OFF, "keelson-network"));
    assertEquals("", removal(WAS_OFF, "keelson-local-k00000"));
  }

  @Test
  void a_policy_that_drops_gets_each_exception_once() {
    var inbound = "FORWARD -i " + EGRESS.name() + " -j ACCEPT";
    var docker = new Firewall(true, Set.of(), List.of("-P FORWARD DROP", "-A FORWARD -j DOCKER", "-A " + inbound));
    assertEquals(List.of("iptables -w -I " + inbound.replace("-i", "-o")),
        commands(EgressPlan.add(EGRESS, docker)).lines().filter(line -> line.startsWith("iptables")).toList());
    assertEquals("iptables -w -D " + inbound + "\n", commands(EgressPlan.remove(EGRESS, docker)));
  }

  @Test
  void nodes_get_the_servers_behind_a_resolver_on_loopback() {
    var network = new Host.Network(true, List.of(), Map.of(), List.of("nameserver 127.0.0.53\n",
        "#nameserver 10.0.0.9\nnameserver fe80::1%eth0\nnameserver\t10.0.0.53 # DHCP\nsearch lan\n"));
    assertEquals(List.of("10.0.0.53"), EgressPlan.nameServers(EGRESS, network));
    assertEquals(List.of("10.0.0.1", "10.0.0.2"),
        EgressPlan.nameServers(layout(Map.of(Setting.EGRESS, "true", Setting.DNS, "10.0.0.1,10.0.0.2")), network));
  }
}
