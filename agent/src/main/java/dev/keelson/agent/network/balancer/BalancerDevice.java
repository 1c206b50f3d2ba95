package dev.keelson.agent.network.balancer;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Manages the network device that holds the load balancer IPs which this node announces. Linux answers ARP for them on
 * any interface; IPv6 needs a proxy NDP entry. The device has no other addresses, so those of an earlier agent are
 * found there. Stateless.
 */
final class BalancerDevice {
  /** A bridge without ports: every kernel that runs pods has bridges. */
  private static final String NAME = "keelson-lb";

  private final Tools tools;

  BalancerDevice(Tools tools) {
    this.tools = tools;
  }

  /**
   * The network interface through which other machines reach the node.
   *
   * @param device the interface index
   * @param address the MAC address, such as {@code 02:42:ac:11:00:02}
   * @param linkLocal the IPv6 address in fe80::/10
   */
  record Nic(int device, String name, String address, Optional<String> linkLocal) {}

  /** Returns the device's addresses, in the form of {@link IpSyntax#text}. */
  Set<String> addresses() throws IOException, InterruptedException {
    return find().orElse(Set.of());
  }

  /** Like {@link #addresses}, but empty if there is no device. */
  Optional<Set<String>> find() throws IOException, InterruptedException {
    return tools.readJson("ip", "-j", "addr", "show").valueStream()
        .filter(link -> link.path("ifname").asText().equals(NAME)).findFirst()
        .map(link -> link.path("addr_info").valueStream()
            .filter(each -> !each.path("scope").asText().equals("link")) // each device has an IPv6 link-local one
            .flatMap(each -> IpSyntax.parse(each.path("local").asText()).stream()).map(IpSyntax::text)
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  void create() throws ToolFailure, InterruptedException {
    tools.run("ip", "link", "add", NAME, "type", "bridge");
  }

  void add(Collection<String> addresses) throws ToolFailure, InterruptedException {
    if (addresses.isEmpty()) {
      return;
    }
    // An IPv6 address is usable at once, and never the source address of the node's own packets.
    tools.runBatch("ip", Stream.concat(Stream.of("link set " + NAME + " up"), addresses.stream().map(address ->
        "addr replace " + onDevice(address) + (IpSyntax.isV6(address) ? " nodad preferred_lft 0" : ""))).toList());
  }

  /** Adds proxy NDP entries for IPv6 addresses on the interface. Idempotent. */
  void addNdpProxies(Nic nic, List<String> addresses) throws ToolFailure, InterruptedException {
    if (!addresses.isEmpty()) {
      // The proxy delay of up to a second lets other hosts answer first, but no other host has the address.
      tools.run("sysctl", "-q", "-w", "net/ipv6/conf/" + nic.name() + "/proxy_ndp=1",
          "net/ipv6/neigh/" + nic.name() + "/proxy_delay=0");
      tools.runBatch("ip",
          addresses.stream().map(address -> "neigh replace proxy " + address + " dev " + nic.name()).toList());
    }
  }

  void remove(Collection<String> addresses) throws IOException, InterruptedException {
    var proxies = addresses.stream().anyMatch(IpSyntax::isV6)
        ? tools.readJson("ip", "-j", "-6", "neigh", "show", "proxy").valueStream() : Stream.<JsonNode>empty();
    tools.runBatch("ip", Stream.concat(
        proxies.filter(each -> addresses.contains(each.path("dst").asText()))
            .map(each -> "neigh del proxy " + each.path("dst").asText() + " dev " + each.path("dev").asText()),
        addresses.stream().map(address -> "addr del " + onDevice(address))).toList());
  }

  private static String onDevice(String address) {
    return address + (IpSyntax.isV6(address) ? "/128" : "/32") + " dev " + NAME;
  }

  void delete() throws IOException, InterruptedException {
    if (tools.readJson("ip", "-j", "link", "show").findValuesAsText("ifname").contains(NAME)) {
      tools.run("ip", "link", "del", NAME);
    }
  }

  /** Returns the Ethernet interface that has the node's address. */
  Optional<Nic> findNic(String nodeAddress) throws IOException, InterruptedException {
    return tools.readJson("ip", "-j", "addr", "show").valueStream()
        .filter(link -> link.path("addr_info").valueStream()
            .anyMatch(each -> each.path("local").asText().equals(nodeAddress)))
        .filter(link -> link.path("link_type").asText().equals("ether"))
        .map(link -> new Nic(link.path("ifindex").asInt(), link.path("ifname").asText(),
            link.path("address").asText(), linkLocal(link))).findFirst();
  }

  private static Optional<String> linkLocal(JsonNode link) {
    return link.path("addr_info").valueStream().map(each -> each.path("local").asText())
        .filter(address -> address.startsWith("fe80:")).findFirst();
  }
}
