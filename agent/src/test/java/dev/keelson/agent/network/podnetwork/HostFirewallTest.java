package dev.keelson.agent.network.podnetwork;

import static dev.keelson.agent.linux.tool.Answerer.ask;
import static dev.keelson.agent.linux.tool.Answerer.askInVain;
import static dev.keelson.agent.linux.tool.Answerer.awaitAnswer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.linux.tool.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pod network under the firewalls of other programs, with real packets. */
class HostFirewallTest {
  private static final FirewallOpenings OPENINGS = new FirewallOpenings(List.of("10.244.0.0/16"), List.of(), List.of(),
      10_250, false);

  @TempDir
  private Path directory;

  /** Replaces the filter tables by ones that drop by default, as Docker and ufw do. */
  private static void loadFirewall(Tools tools, String variant) throws Exception {
    var rules = """
        *filter
        :INPUT DROP [0:0]
        :FORWARD DROP [0:0]
        -A INPUT -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
        -A INPUT -p 58 -j ACCEPT
        COMMIT
        """;
    tools.runWithInput(rules, "iptables-" + variant + "-restore", "-w", "60");
    tools.runWithInput(rules, "ip6tables-" + variant + "-restore", "-w", "60");
  }

  @ParameterizedTest
  @ValueSource(strings = {"nft", "legacy"})
  void pods_work_under_a_firewall_that_starts_before_or_after_the_agent(String variant) throws Exception {
    try (var nodes = new SampleNodes(directory)) {
      var network = nodes.build().network;
      nodes.setMode("vxlan");
      var first = network.machine(1).tools();
      loadFirewall(first, variant);
      nodes.start(1).ready().get();
      nodes.start(2).ready().get();
      awaitAnswer("pod to 10.244.1.3", network.pod(1, 3), "10.244.1.2", 8080);
      loadFirewall(network.machine(2).tools(), variant);

      var client = network.pod(2, 3);
      awaitAnswer("pod to 10.244.2.3", client, "10.244.1.2", 8080);
      awaitAnswer("pod to fd00:0:2:0:0:0:0:3", client, "fd00:0:2::2", 8080);
      awaitAnswer("pod to fd00:0:2:0:0:0:0:3", client, "fd00:0:1::2", 8080);
      assertEquals("machine to 10.244.2.3", ask(client, "10.99.0.2", 9090));
      assertEquals("machine to 10.99.0.2", ask(client, "10.99.0.3", 9090));
      assertEquals("silence", askInVain(network.machine(3), "10.99.0.1", 9090));

      first.runWithInput("table ip other { chain c { type filter hook forward priority 0; tcp dport 8080 drop; }; }",
          "nft", "-f", "-");
      assertEquals("silence", askInVain(client, "10.244.1.2", 8080), "a drop in another table still holds");
      assertEquals(List.of(), nodes.reports.events());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"nft", "legacy"})
  void no_table_is_created_and_removal_leaves_the_firewall_as_it_was(String variant) throws Exception {
    try (var network = new TestNetwork().build(1, 0)) {
      var tools = network.machine(1).tools();
      var firewall = new HostFirewall(tools, directory);
      assertEquals(List.of(), firewall.apply(OPENINGS));
      assertEquals("", tools.run("iptables-" + variant + "-save"));
      loadFirewall(tools, variant);
      var list = new String[] {"iptables-" + variant, "-w", "-S"};
      var before = tools.run(list);
      assertFalse(firewall.isUnchanged());
      firewall.apply(OPENINGS);
      firewall.apply(OPENINGS);
      assertTrue(firewall.isUnchanged(), "the agent's own write causes one more check, not an endless series");
      assertTrue(tools.run(list).contains("-A KEELSON-FORWARD -d 10.244.0.0/16 -j ACCEPT"));
      assertEquals(List.of(), new HostFirewall(tools, directory).apply(FirewallOpenings.NONE));
      assertEquals(before, tools.run(list));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"-j ufw-after-forward", "-j REJECT --reject-with icmp-host-prohibited",
      "-m comment --comment \"the rest\" -j DROP"})
  void the_jump_follows_the_administrators_rules_and_precedes_the_default(String last) {
    var listing = List.of("-A FORWARD -j KEELSON-FORWARD", "-A FORWARD -j DOCKER-USER",
        "-A FORWARD -s 10.1.0.0/16 -j DROP", "-A FORWARD " + last, "-A KEELSON-FORWARD -j ACCEPT");
    assertEquals(List.of(":KEELSON-FORWARD - [0:0]", "-A KEELSON-FORWARD -j ACCEPT", "-D FORWARD -j KEELSON-FORWARD",
        "-I FORWARD 3 -j KEELSON-FORWARD"), FilterTable.changes("FORWARD", listing, List.of("-j ACCEPT"), true));
  }

  /** firewalld is a script here that keeps the zone's sources in a file. */
  @Test
  void firewalld_trusts_the_pod_range_again_after_a_reload_and_keeps_its_own_sources() throws Exception {
    var sources = Files.writeString(directory.resolve("sources"), "10.5.0.0/16\n");
    Files.setPosixFilePermissions(Files.writeString(directory.resolve("firewall-cmd"), """
        #!/bin/sh
        case "$1 $2" in
          "--zone=trusted --list-sources") xargs <FILE ;;
          "--zone=trusted --add-source="*) echo "${2#*=}" >>FILE ;;
          "--zone=trusted --remove-source="*) sed -i "\\\\|${2#*=}|d" FILE ;;
          *) exit 2 ;;
        esac
        """.replace("FILE", sources.toString())), PosixFilePermissions.fromString("rwx------"));
    try (var network = new TestNetwork().build(1, 0)) {
      var tools = network.machine(1).toolsWithPrograms(directory);
      var firewall = new HostFirewall(tools, directory);
      for (int reload = 0; reload < 2; reload++) {
        tools.runWithInput("flush ruleset\ntable inet firewalld { chain filter_INPUT { accept; }; }", "nft", "-f", "-");
        Files.writeString(sources, "10.5.0.0/16\n");
        assertEquals(List.of(), firewall.apply(OPENINGS));
        assertEquals(List.of("10.5.0.0/16", "10.244.0.0/16"), Files.readAllLines(sources));
      }
      assertEquals(List.of(), new HostFirewall(tools, directory).apply(FirewallOpenings.NONE));
      assertEquals(List.of("10.5.0.0/16"), Files.readAllLines(sources));
    }
  }
}
