package dev.keelson.agent.network.selftest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.proxy.SampleCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiagnosisTest {
  private static final String OWN = chain("ip", "keelson-services", "forward", "accept");
  private static final String DOCKER = chain("ip", "filter", "FORWARD", "drop");

  private static String chain(String family, String table, String name, String policy) {
    return "{chain: {family: '%s', table: '%s', name: '%s', type: 'filter', hook: 'forward', policy: '%s'}}"
        .formatted(family, table, name, policy);
  }

  private static String cause(String... chains) {
    var failure = new Failure(Failure.Symptom.NOT_FORWARDED, Network.parse("10.64.1.0/24").orElseThrow(), "timed out");
    return Diagnosis.of(SampleCluster.read("{nftables: " + List.of(chains) + "}"), List.of()).explain(failure)
        .replace("a test connection between two pods failed (timed out), ", "");
  }

  @Test
  void firewalld_is_blamed_before_the_policy_of_iptables_which_the_agent_overrides() {
    assertEquals("because firewalld blocks it; run \"firewall-cmd --permanent --zone=trusted --add-source=10.64.1.0/24"
        + " && firewall-cmd --reload\"", cause(OWN, DOCKER, chain("inet", "firewalld", "filter_FORWARD", "accept")));
  }

  @Test
  void a_chain_of_iptables_gets_commands_of_iptables() {
    assertEquals("probably because of a rule in the firewall's chain \"ip filter FORWARD\"; remove that rule, or run"
        + " \"iptables -I FORWARD -s 10.64.1.0/24 -j ACCEPT && iptables -I FORWARD -d 10.64.1.0/24 -j ACCEPT\"",
        cause(OWN, DOCKER));
  }

  @Test
  void the_agents_chains_and_those_of_the_other_family_are_not_blamed() {
    assertEquals("probably because of a firewall; look for it with \"nft list ruleset\" and \"iptables-legacy-save\","
        + " and allow packets from and to 10.64.1.0/24", cause(OWN, chain("ip6", "mine", "forward", "drop")));
  }
}
