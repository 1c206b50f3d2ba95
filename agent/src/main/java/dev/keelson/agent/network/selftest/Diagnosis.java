package dev.keelson.agent.network.selftest;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.firewall.Family;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains a failure, with the probable cause and the commands that fix it.
 *
 * @param chains the base chains of other programs
 * @param clusterNetworks the cluster's pod CIDRs; empty if they are unknown
 */
record Diagnosis(List<Chain> chains, List<Network> clusterNetworks) {
  /** The commands for more chains would not fit into a condition's message. */
  private static final int CHAINS_MAX = 2;

  /** A base chain of nftables. */
  record Chain(String family, String table, String name, String hook, boolean dropsByDefault) {
    /** Whether it is a built-in chain of iptables. The agent adds rules there, so its policy is rarely the cause. */
    boolean isIptablesChain() {
      return name.equals(hook.toUpperCase(Locale.ROOT)) && table.equals("filter") && !family.equals("inet");
    }

    String text() {
      return family + " " + table + " " + name;
    }
  }

  /** Inspects the machine's firewall. */
  static Diagnosis of(Tools tools, List<Network> clusterNetworks) throws InterruptedException {
    try {
      return of(tools.readJson("nft", "-j", "list", "chains"), clusterNetworks);
    } catch (IOException unknown) {
      return new Diagnosis(List.of(), clusterNetworks);
    }
  }

  /** @param listing the output of {@code nft -j list chains} */
  static Diagnosis of(JsonNode listing, List<Network> clusterNetworks) {
    return new Diagnosis(listing.path("nftables").valueStream().map(item -> item.path("chain"))
        .filter(chain -> chain.path("type").asText().equals("filter"))
        .map(chain -> new Chain(chain.path("family").asText(), chain.path("table").asText(),
            chain.path("name").asText(), chain.path("hook").asText(), chain.path("policy").asText().equals("drop")))
        .filter(chain -> !chain.table().startsWith("keelson-")).toList(), clusterNetworks);
  }

  String explain(Failure failure) {
    var subnet = failure.subnet();
    var detail = " (" + failure.detail() + ")";
    return switch (failure.symptom()) {
      case NOT_FORWARDED -> "a test connection between two pods failed" + detail + firewall("forward", subnet);
      case NOT_TRANSLATED -> "a test connection from a pod to a Service failed" + detail + firewall("forward", subnet);
      case NOT_FILTERED -> "packets on the pods' bridge bypass netfilter, because br_netfilter is missing or off; run"
          + " \"modprobe br_netfilter && sysctl -w net.bridge.bridge-nf-call-" + iptables(subnet) + "=1\"";
      case DNS_UNREACHABLE -> "cluster DNS answers the node, but a test query from a pod failed" + detail
          + firewall("input", subnet);
      case DNS_DOWN -> "the node's DNS server does not answer at port 10253" + detail + "; run \"systemctl restart"
          + " keelson-agent\", which replaces that server, and check that no firewall blocks the port";
    };
  }

  private String firewall(String hook, Network subnet) {
    var pods = clusterNetworks.stream().filter(network -> network.contains(subnet)).findFirst().orElse(subnet);
    var families = Set.of("inet", "bridge", pods.family().ip());
    var suspects = chains.stream().filter(chain -> chain.hook().equals(hook) && families.contains(chain.family()))
        .toList();
    var dropping = suspects.stream().filter(chain -> chain.dropsByDefault() && !chain.isIptablesChain()).toList();
    if (!dropping.isEmpty()) {
      return ", because the firewall's nftables chain " + names(dropping) + " has policy drop; run "
          + commands(dropping, pods) + ", and add that to the firewall's configuration";
    }
    if (suspects.stream().anyMatch(chain -> chain.table().equals("firewalld"))) {
      return ", because firewalld blocks it; run \"firewall-cmd --permanent --zone=trusted --add-source=" + pods
          + " && firewall-cmd --reload\"";
    }
    if (!suspects.isEmpty()) {
      return ", probably because of a rule in the firewall's chain " + names(suspects) + "; remove that rule, or run "
          + commands(suspects, pods);
    }
    return ", probably because of a firewall; look for it with \"nft list ruleset\" and \"" + iptables(pods)
        + "-legacy-save\", and allow packets from and to " + pods;
  }

  private static String names(List<Chain> chains) {
    return chains.stream().limit(CHAINS_MAX).map(chain -> '"' + chain.text() + '"').collect(Collectors.joining(" or "));
  }

  private static String commands(List<Chain> chains, Network pods) {
    return chains.stream().limit(CHAINS_MAX).flatMap(chain -> {
      var sides = chain.hook().equals("forward") ? Stream.of("s", "d") : Stream.of("s");
      return sides.map(side -> chain.isIptablesChain()
          ? "%s -I %s -%s %s -j ACCEPT".formatted(iptables(pods), chain.name(), side, pods)
          : "nft insert rule %s %s %saddr %s accept".formatted(chain.text(), pods.family().ip(), side, pods));
    }).collect(Collectors.joining(" && ", "\"", "\""));
  }

  private static String iptables(Network network) {
    return network.family() == Family.IPV4 ? "iptables" : "ip6tables";
  }
}
