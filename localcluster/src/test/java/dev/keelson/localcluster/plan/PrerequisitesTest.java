package dev.keelson.localcluster.plan;

import static dev.keelson.localcluster.plan.Examples.CHECKOUT;
import static dev.keelson.localcluster.plan.Examples.COMPLETE;
import static dev.keelson.localcluster.plan.Examples.HOST;
import static dev.keelson.localcluster.plan.Examples.KEELSON;
import static dev.keelson.localcluster.plan.Examples.NETWORK;
import static dev.keelson.localcluster.plan.Examples.NOTHING;
import static dev.keelson.localcluster.plan.Examples.host;
import static dev.keelson.localcluster.plan.Examples.layout;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PrerequisitesTest {
  private static final Layout USUAL = layout(Map.of());

  private static Host withPort(int port, String owner) {
    return host(new Host.Network(true, List.of(), Map.of(port, owner), List.of()));
  }

  @Test
  void the_dependencies_of_the_package_are_enough() {
    assertEquals(Optional.empty(), Prerequisites.containerProblem(USUAL, HOST, KEELSON));
  }

  @Test
  void missing_programs_are_named_with_their_packages() {
    assertEquals(Optional.of("nodes need nft, runc: on Debian, run \"sudo apt install nftables runc\""),
        Prerequisites.containerProblem(USUAL, host(NETWORK, "nft", "runc"), KEELSON));
    assertTrue(Prerequisites.containerProblem(layout(Map.of(Setting.OCI_RUNTIME, "runc,youki,runc")), HOST, CHECKOUT)
        .orElseThrow().matches("the OCI runtime youki is not installed.*KEELSON_OCI_RUNTIME=runc"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      10.244.0.0/24 dev cni0 proto kernel | 10.244.0.0/16
      10.244.7.0/24 via 10.0.0.7 dev eth0 | 10.244.0.0/16
      10.0.0.0/8 dev tun0                 | 10.89.0.0/24
      10.89.0.12 dev wg0                  | 10.89.0.0/24
      blackhole 10.96.0.0/12              | 10.96.0.0/12
      10.100.0.0/24 dev eth1              |
      0.0.0.0/1 via 10.8.0.1 dev tun0     |
      default via 10.89.0.1 dev eth0      |
      10.89.0.0/24 dev OWN proto kernel   |
      """)
  void a_range_that_the_machine_routes_elsewhere_is_refused(String route, @Nullable String range) {
    var host = host(new Host.Network(true, List.of(route.replace("OWN", USUAL.name())), Map.of(), List.of()));
    assertEquals(Optional.ofNullable(range).map(taken -> "this machine already has a route to " + taken + " (" + route
        + "): choose another network, as with --network=172.29"), Prerequisites.containerProblem(USUAL, host, KEELSON));
  }

  @Test
  void a_taken_port_is_refused_with_its_owner_and_the_flag() {
    assertEquals("port 6443 is taken by keelson server (pid 7): choose other ports, as with --port-base=12000",
        assertThrows(UserError.class, () -> Prerequisites.checkPorts(
            USUAL, USUAL, NOTHING, withPort(6443, "keelson server (pid 7)"), KEELSON)).getMessage());
  }

  @Test
  void only_the_ports_that_the_cluster_has_now_are_its_own() {
    Prerequisites.checkPorts(USUAL, USUAL, COMPLETE, withPort(6443, "java"), KEELSON);
    assertThrows(UserError.class, () -> Prerequisites.checkPorts(
        layout(Map.of(Setting.PORT_BASE, "12000")), USUAL, COMPLETE, withPort(12_010, ""), KEELSON));
  }
}
