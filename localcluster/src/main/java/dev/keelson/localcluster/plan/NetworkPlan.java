package dev.keelson.localcluster.plan;

import dev.keelson.localcluster.plan.Step.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans a network namespace for each node, and the hub's bridge that connects the nodes and the machine. */
final class NetworkPlan {
  private NetworkPlan() {}

  static List<Step> hub(Layout layout, boolean hasIpv6) {
    var ipv4 = layout.ipv4();
    var ipv6 = layout.ipv6();
    var hub = layout.name(Layout.HUB);
    var steps = new ArrayList<Step>();
    steps.add(ip("netns add " + hub, "link add " + layout.name() + " type veth peer name machine netns " + hub,
        "addr add " + ipv4.machine() + "/24 dev " + layout.name(), "link set " + layout.name() + " up"));
    steps.add(inNamespace(hub, ip("link set lo up", "link add bridge type bridge", "link set bridge address " + mac(1),
        "link set machine master bridge up", "addr add " + ipv4.hub() + "/24 dev bridge", "link set bridge up",
        layout.settings().is(Setting.EGRESS) ? "route add default via " + ipv4.machine()
            : "route add unreachable default",
        // The machine would send these back to the nodes.
        "route add unreachable " + ipv4.pods(), "route add unreachable " + ipv4.services())));
    steps.add(inNamespace(hub, sysctl("net/ipv4/ip_forward", 1)));
    if (hasIpv6) {
      steps.add(inNamespace(hub, ip("addr add " + ipv6.hub() + "/64 dev bridge nodad", "route add unreachable ::/0")));
      steps.add(inNamespace(hub, sysctl("net/ipv6/conf/all/forwarding", 1)));
      steps.add(ip("addr add " + ipv6.machine() + "/64 dev " + layout.name() + " nodad").optional());
    }
    return steps;
  }

  static List<Step> node(Layout layout, boolean hasIpv6, int index) {
    var node = Layout.node(index);
    var name = layout.name(node);
    var hub = layout.name(Layout.HUB);
    var inside = new ArrayList<>(List.of("link set lo up", "link set eth0 address " + mac(11 + index) + " up"));
    for (var family : layout.families(hasIpv6)) {
      inside.add("addr add " + family.node(index) + "/" + family.length() + " dev eth0"
          + (family.isIpv6() ? " nodad" : ""));
      inside.add("route add default via " + family.hub());
    }
    return List.of(
        ip("netns add " + name, "link add " + node + " netns " + hub + " type veth peer name eth0 netns " + name),
        inNamespace(hub, ip("link set " + node + " master bridge up")),
        inNamespace(name, ip(inside.toArray(String[]::new))),
        inNamespace(name, nft(storeRules(layout) + machineRules(layout, hasIpv6))));
  }

  /**
   * Returns a fixed MAC address, so that the neighbours' ARP entries stay valid when a node's network is created again.
   * A bridge without an address would take that of one of its ports.
   */
  private static String mac(int host) {
    return "02:00:00:00:00:%02x".formatted(host);
  }

  /** Deletes the link explicitly, because lingering sockets keep a namespace alive. After a kill it may be missing. */
  static List<Step> removeNode(Layout layout, int index) {
    var node = Layout.node(index);
    return List.of(inNamespace(layout.name(Layout.HUB), ip("link delete " + node).optional()),
        ip("netns delete " + layout.name(node)));
  }

  /**
   * Blocks pods from the store, which does not enforce Kubernetes' permissions. The second chain stops a pod before a
   * service could give its packets the node's address.
   */
  private static String storeRules(Layout layout) {
    return """
        table inet store {
          chain input {
            type filter hook input priority 0
            iifname eth0 ip saddr { %1$s,%2$s } accept
            iifname != lo meta nfproto ipv4 tcp dport 2379 reject with tcp reset
          }
          chain forward {
            type filter hook forward priority 0
            ip daddr { %2$s } tcp dport 2379 reject with tcp reset
          }
        }
        """.formatted(layout.ipv4().machine(), LaunchCommands.commaList(layout.indexes(), layout.ipv4()::node));
  }

  /**
   * With the classic chains, the proxy does not masquerade connections from outside to a cluster IP. An endpoint on
   * another node would then answer the machine directly, from an address that the machine did not connect to.
   */
  private static String machineRules(Layout layout, boolean hasIpv6) {
    if (!layout.settings().is(Setting.CLASSIC_NAMES)) {
      return "";
    }
    return layout.families(hasIpv6).stream().map(family -> """
        table %1$s machine {
          chain postrouting {
            type nat hook postrouting priority srcnat + 10
            %1$s saddr %2$s ct original %1$s daddr %3$s masquerade
          }
        }
        """.formatted(family.isIpv6() ? "ip6" : "ip", family.machine(), family.services()))
        .collect(Collectors.joining());
  }

  /** The machine reaches pods through their node, and services through any node. IPv6 routes may fail. */
  static List<Step> routes(Layout layout, boolean hasIpv6, Map<Integer, List<String>> podRanges) {
    var steps = new ArrayList<Step>();
    for (var family : layout.families(hasIpv6)) {
      var toPods = layout.indexes().stream().flatMap(i -> podRanges.getOrDefault(i, List.of()).stream()
          .filter(range -> range.matches("[\\da-f.:]+/\\d+") && range.contains(":") == family.isIpv6())
          .map(range -> "route replace " + range + " via " + family.node(i)));
      var toServices = "route replace " + family.services()
          + layout.indexes().stream().map(i -> " nexthop via " + family.node(i)).collect(Collectors.joining());
      var run = ip(Stream.concat(toPods, Stream.of(toServices)).toArray(String[]::new));
      steps.add(family.isIpv6() ? run.optional() : run);
    }
    return steps;
  }

  /** Deletes the link and the namespaces. The kernel removes the routes with the link. */
  static List<Step> remove(Layout layout, ObservedState running) {
    var commands = Stream.concat(running.hasLink() ? Stream.of("link delete " + layout.name()) : Stream.empty(),
        running.namespaces().stream().sorted().map(part -> "netns delete " + layout.name(part)));
    return commands.<Step>map(NetworkPlan::ip).toList();
  }

  private static Run ip(String... commands) {
    return Run.of("ip", "-batch", "-").withInput(String.join("\n", commands) + "\n");
  }

  static Run nft(String rules) {
    return Run.of("nft", "-f", "-").withInput(rules);
  }

  static Run sysctl(String parameter, int value) {
    return Run.of("sh", "-c", "echo " + value + " >/proc/sys/" + parameter);
  }

  private static Run inNamespace(String namespace, Run run) {
    return new Run(inNamespace(namespace, run.command()), run.input(), run.mayFail());
  }

  static List<String> inNamespace(String namespace, List<String> command) {
    return Stream.concat(Stream.of("nsenter", "--net=/run/netns/" + namespace), command.stream()).toList();
  }
}
