package dev.keelson.localcluster.plan;

import dev.keelson.localcluster.plan.Host.Firewall;
import dev.keelson.localcluster.plan.Step.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Plans the forwarding and masquerading that {@code --egress} sets up on the machine, and their removal. IPv4 only. */
public final class EgressPlan {
  private static final String TABLE_PREFIX = "keelson-local-k";

  /**
   * An empty table, which records that forwarding was off. Unlike a file, it lasts as long as the kernel's setting, and
   * all local clusters in a network namespace share it.
   */
  private static final String WAS_OFF_TABLE = "keelson-local-forwarding-was-off";

  /** The number of name servers that a resolver reads from resolv.conf. */
  private static final int SERVERS_MAX = 3;

  private EgressPlan() {}

  public static String table(Layout layout) {
    return "keelson-local-" + layout.name();
  }

  /** Returns idempotent steps that enable egress. */
  static List<Step> add(Layout layout, Firewall firewall) {
    var steps = new ArrayList<Step>();
    steps.add(NetworkPlan.nft("""
        add table ip %1$s
        delete table ip %1$s
        table ip %1$s {
          chain forward {
            type filter hook forward priority 0
            oifname %2$s iifname != %2$s ct state != { established, related } drop
          }
          chain postrouting {
            type nat hook postrouting priority 100
            ip saddr %3$s oifname != { lo, %2$s } masquerade
          }
        }
        """.formatted(table(layout), layout.name(), layout.ipv4().nodeCidr())
        + (firewall.forwards() ? "" : "add table ip " + WAS_OFF_TABLE + "\n")));
    if (!firewall.forwards()) {
      steps.add(NetworkPlan.sysctl("net/ipv4/ip_forward", 1));
    }
    // Docker and ufw set this policy, and no rule in another table overrides a drop.
    if (firewall.forwardRules().contains("-P FORWARD DROP")) {
      acceptRules(layout).filter(rule -> !firewall.forwardRules().contains("-A " + rule))
          .forEach(rule -> steps.add(iptables("-I " + rule)));
    }
    return steps;
  }

  /** Deletes the cluster's table last, so that the next command completes a removal that was killed. */
  static List<Step> remove(Layout layout, Firewall firewall) {
    var steps = new ArrayList<Step>();
    acceptRules(layout).filter(rule -> firewall.forwardRules().contains("-A " + rule))
        .forEach(rule -> steps.add(iptables("-D " + rule)));
    if (!firewall.tables().contains(table(layout))) {
      return steps;
    }
    if (isLastUser(firewall)) {
      steps.add(NetworkPlan.sysctl("net/ipv4/ip_forward", 0));
      steps.add(NetworkPlan.nft("delete table ip " + WAS_OFF_TABLE + "\n"));
    }
    steps.add(NetworkPlan.nft("delete table ip " + table(layout) + "\n"));
    return steps;
  }

  /** Whether forwarding can be disabled: it was off before, and no other cluster or agent on the machine needs it. */
  private static boolean isLastUser(Firewall firewall) {
    return firewall.tables().contains(WAS_OFF_TABLE) && !firewall.tables().contains("keelson-network")
        && firewall.tables().stream().filter(name -> name.startsWith(TABLE_PREFIX)).count() == 1;
  }

  private static Stream<String> acceptRules(Layout layout) {
    return Stream.of("-i", "-o").map(direction -> "FORWARD " + direction + " " + layout.name() + " -j ACCEPT");
  }

  private static Run iptables(String arguments) {
    return Run.of(("iptables -w " + arguments).split(" "));
  }

  /** The DNS servers of the nodes. A resolver on the machine's loopback is out of their reach. */
  static List<String> nameServers(Layout layout, Host.Network network) {
    if (!layout.settings().is(Setting.EGRESS)) {
      return List.of();
    }
    return layout.settings().find(Setting.DNS).map(list -> Stream.of(list.split(",")).map(String::strip).toList())
        .or(() -> network.resolverFiles().stream().map(EgressPlan::nameServers).filter(found -> !found.isEmpty())
            .findFirst()).orElse(List.of());
  }

  private static List<String> nameServers(String resolverFile) {
    return resolverFile.lines().map(line -> line.strip().split("[\\s#;]+"))
        .filter(words -> words.length > 1 && words[0].equals("nameserver")).map(words -> words[1])
        .filter(Setting::isRemoteAddress).limit(SERVERS_MAX).toList();
  }
}
