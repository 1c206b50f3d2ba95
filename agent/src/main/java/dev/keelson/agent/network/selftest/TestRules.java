package dev.keelson.agent.network.selftest;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.firewall.SelfTestMark;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.UnknownHostException;

/**
 * Builds the rules of a Service and a network policy for the test pods alone, on the hooks that the real ones use. The
 * cluster's own would make the result depend on their endpoints, on the users' policies and on the control plane.
 */
final class TestRules {
  private static final String TABLE = "keelson-self-test";
  /** The port of the server, and of its Service at the gateway's address. */
  static final int OPEN_PORT = 10_261;
  /** A second port of the server, which the policy blocks. */
  static final int DENIED_PORT = 10_262;

  private TestRules() {}

  /** Deletes the table in each IP family that has it. */
  static void remove(Tools tools) throws ToolFailure, InterruptedException {
    var tables = tools.run("nft", "list", "tables").lines().toList();
    for (var family : Family.values()) {
      if (tables.contains("table " + family.ip() + " " + TABLE)) {
        tools.run("nft", "delete", "table", family.ip(), TABLE);
      }
    }
  }

  /** Returns input for {@code nft -f -} that replaces the table atomically. */
  static String of(TestAddresses addresses) throws UnknownHostException {
    return """
        add table %1$s %2$s
        delete table %1$s %2$s
        table %1$s %2$s {
          chain prerouting {
            type nat hook prerouting priority -130
            %1$s saddr %3$s %1$s daddr %5$s tcp dport %6$d dnat to %4$s
          }
          chain server {
            %1$s saddr != %3$s drop
            tcp dport %7$d drop
            meta mark set %8$s
          }
          chain forward {
            type filter hook forward priority -1
            %1$s daddr %4$s jump server
          }
        }
        """.formatted(addresses.family().ip(), TABLE, IpSyntax.text(addresses.client()),
        IpSyntax.text(addresses.server()), IpSyntax.text(addresses.gateway()), OPEN_PORT, DENIED_PORT,
        SelfTestMark.VALUE);
  }
}
