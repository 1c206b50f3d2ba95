package dev.keelson.localcluster.plan;

import static dev.keelson.localcluster.plan.Examples.CHECKOUT;
import static dev.keelson.localcluster.plan.Examples.COMPLETE;
import static dev.keelson.localcluster.plan.Examples.KEELSON;
import static dev.keelson.localcluster.plan.Examples.STOPPED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ChangesTest {
  private static final Settings SAVED = new Settings(Map.of(Setting.NETWORK, "172.29", Setting.PROXY_MODE, "iptables",
      Setting.CLASSIC_NAMES, "true", Setting.REGISTRIES, "none"));

  private static Settings apply(Map<Setting, String> given, ObservedState running) {
    return SettingsMerger.apply(Optional.of(SAVED), given, running, KEELSON);
  }

  private static String refusal(Map<Setting, String> given, ObservedState running) {
    return String.valueOf(assertThrows(UserError.class, () -> apply(given, running)).getMessage());
  }

  @Test
  void settings_are_remembered() {
    assertEquals(SAVED, apply(Map.of(), STOPPED));
  }

  @Test
  void the_variables_of_a_checkout_hold_while_the_cluster_runs() {
    assertEquals(SAVED, SettingsMerger.apply(Optional.of(SAVED), Map.of(), COMPLETE, CHECKOUT));
    assertEquals(new Settings(Map.of(Setting.NETWORK, "172.29")),
        SettingsMerger.apply(Optional.of(SAVED), Map.of(), STOPPED, CHECKOUT));
  }

  @Test
  void what_the_data_depends_on_cannot_change() {
    assertEquals(
        "the cluster was created with --nodes=3: use that, or delete the cluster with \"keelson down --wipe\"",
        refusal(Map.of(Setting.NODES, "1"), STOPPED));
    assertTrue(refusal(Map.of(Setting.NETWORK, ""), STOPPED).contains("--network=172.29"));
    var withBareMembers = new ObservedState(Set.of(), Set.of(), false, Set.of("up.conf", "m1.etcd"));
    assertTrue(refusal(Map.of(Setting.PORT_BASE, "12000"), withBareMembers).contains("--port-base=''"));
  }

  @Test
  void only_a_new_cluster_gets_fast_failover_and_keeps_it_until_a_flag_changes_it() {
    var created = Optional.of(SettingsMerger.apply(Optional.empty(), Map.of(), Examples.NOTHING, CHECKOUT));
    assertEquals("fast", SettingsMerger.apply(created, Map.of(), STOPPED, CHECKOUT).get(Setting.FAILOVER));
    assertEquals(new Settings(Map.of(Setting.LIST_REMOVED_VERSIONS, "false")),
        SettingsMerger.apply(created, Map.of(Setting.FAILOVER, "kubernetes"), COMPLETE, KEELSON));
    assertEquals("kubernetes", apply(Map.of(), STOPPED).get(Setting.FAILOVER));
    assertEquals("true", SettingsMerger.apply(created, Map.of(), STOPPED, CHECKOUT).get(Setting.REBALANCE));
    assertEquals("false", apply(Map.of(Setting.FAILOVER, "fast"), STOPPED).get(Setting.REBALANCE));
    assertTrue(refusal(Map.of(Setting.REBALANCE, "true"), STOPPED).contains("add --failover=fast"));
  }

  @Test
  void only_a_new_cluster_hides_removed_versions_by_itself() {
    var created = Optional.of(SettingsMerger.apply(Optional.empty(), Map.of(), Examples.NOTHING, CHECKOUT));
    assertFalse(SettingsMerger.apply(created, Map.of(), STOPPED, CHECKOUT).is(Setting.LIST_REMOVED_VERSIONS));
    assertTrue(apply(Map.of(), STOPPED).is(Setting.LIST_REMOVED_VERSIONS));
  }

  @Test
  void the_ports_of_nodes_can_change() {
    assertEquals("12000", apply(Map.of(Setting.PORT_BASE, "12000"), COMPLETE).get(Setting.PORT_BASE));
  }

  @Test
  void classic_names_go_with_iptables() {
    assertFalse(apply(Map.of(Setting.PROXY_MODE, "nftables"), STOPPED).is(Setting.CLASSIC_NAMES));
    assertTrue(refusal(Map.of(Setting.PROXY_MODE, "nftables", Setting.CLASSIC_NAMES, "true"), STOPPED)
        .endsWith("add --proxy-mode=iptables"));
  }

  @Test
  void hollow_nodes_join_real_ones_that_run_and_otherwise_replace_them() {
    assertTrue(apply(Map.of(Setting.HOLLOW, "5"), COMPLETE).is(Setting.CONTAINERS));
    var hollow = apply(Map.of(Setting.HOLLOW, "5"), STOPPED);
    assertFalse(hollow.is(Setting.CONTAINERS));
    assertEquals(SAVED, SettingsMerger.apply(Optional.of(hollow), Map.of(Setting.HOLLOW, "0"), STOPPED, KEELSON));
  }

  @Test
  void a_flag_without_effect_is_refused() {
    assertTrue(refusal(Map.of(Setting.HOLLOW, "5", Setting.EGRESS, "true"), STOPPED).startsWith("--egress needs"));
    assertTrue(refusal(Map.of(Setting.DNS, "10.0.0.53"), STOPPED).endsWith("add --egress"));
  }

  @Test
  void the_directory_of_a_server_is_not_taken_over() {
    var server = new ObservedState(Set.of(), Set.of(), false, Set.of("member", "pki"));
    assertThrows(UserError.class, () -> SettingsMerger.apply(Optional.empty(), Map.of(), server, KEELSON));
  }
}
