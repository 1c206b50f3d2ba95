package dev.keelson.agent.network.balancer;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.address.Network;
import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.math.BigInteger;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Checks the value of {@code --api-virtual-address} against the network of this machine. */
public final class VirtualAddressCheck {
  private static final int DISCARD_PORT = 9;
  /** A machine on the same link answers ARP within milliseconds. */
  private static final Duration ARP_TIMEOUT = Duration.ofMillis(300);

  private VirtualAddressCheck() {}

  /**
   * Checks an address that no server of the cluster holds yet. Needs root.
   *
   * @param own this machine's address
   * @throws UserError with cause and remedy
   */
  public static void checkUnused(String address, String own) {
    try {
      var device = checkNetwork(address, own);
      var holder = findHolder(address, device);
      if (holder.isPresent()) {
        throw inUse(address, holder.get());
      }
    } catch (InterruptedException interruption) {
      throw interrupted(address);
    }
  }

  private static UserError interrupted(String address) {
    Thread.currentThread().interrupt();
    return error(address, "was not checked, because the command was interrupted: run it again");
  }

  static UserError inUse(String address, String hardwareAddress) {
    return error(address, "is in use by the machine with the MAC address " + hardwareAddress
        + ": choose a free address that no DHCP server hands out");
  }

  /** Returns the name of the interface that would get the address. */
  static String checkNetwork(String address, String own) {
    try {
      return checkNetwork(address, own, Tools.HOST.readJson("ip", "-j", "addr", "show"));
    } catch (IOException failed) {
      throw error(address, "needs the program ip (" + failed.getMessage() + "): install iproute2");
    } catch (InterruptedException interruption) {
      throw interrupted(address);
    }
  }

  /** @param links the output of {@code ip -j addr} */
  static String checkNetwork(String address, String own, JsonNode links) {
    var wanted = IpSyntax.parse(address).orElseThrow(
        () -> error(address, "is not an IP address: write it like 10.0.0.100, without port or prefix length"));
    var link = links.valueStream().filter(each -> entry(each, IpSyntax.parse(own)).isPresent()).findFirst()
        .filter(each -> each.path("link_type").asText().equals("ether")).orElseThrow(() -> error(address,
            "needs an Ethernet interface with this machine's address " + own + ": set --advertise-address to the"
                + " address of one, or use a load balancer with --tls-san"));
    if (links.valueStream().flatMap(each -> entry(each, Optional.of(wanted)).stream()).anyMatch(
        entry -> !isHeld(entry) || IpSyntax.parse(own).equals(Optional.of(wanted)))) {
      throw error(address, "is an address of this machine: choose a free one in the same network");
    }
    List<Network> networks = link.path("addr_info").valueStream()
        .filter(entry -> !isHeld(entry) && !entry.path("scope").asText().equals("link"))
        .flatMap(entry -> Network.parse(entry.path("local").asText() + "/" + entry.path("prefixlen")).stream())
        .toList();
    var network = networks.stream().filter(each -> each.contains(Network.of(wanted))).findFirst().orElseThrow(
        () -> error(address, "is not in the network of " + link.path("ifname").asText() + " " + networks
            + ": choose a free address in a network that all servers share"));
    if (network.address().equals(wanted) || isBroadcast(wanted, network)) {
      throw error(address, "is reserved in the network " + network + ": choose a free host address");
    }
    return link.path("ifname").asText();
  }

  private static Optional<JsonNode> entry(JsonNode link, Optional<InetAddress> address) {
    return link.path("addr_info").valueStream()
        .filter(entry -> address.isPresent() && IpSyntax.parse(entry.path("local").asText()).equals(address))
        .findFirst();
  }

  /** Whether the entry is the virtual address, as a server that was just killed leaves it behind. */
  private static boolean isHeld(JsonNode entry) {
    return entry.path("valid_life_time").asLong(Long.MAX_VALUE) <= ApiAddress.LIFETIME.toSeconds()
        && entry.path("deprecated").asBoolean(false);
  }

  private static boolean isBroadcast(InetAddress address, Network network) {
    int hostBits = Integer.SIZE - network.bits();
    return address instanceof Inet4Address
        && new BigInteger(1, address.getAddress()).add(BigInteger.ONE).getLowestSetBit() >= hostBits;
  }

  /** Returns the MAC address of another machine that has the address. A datagram makes the kernel resolve it. */
  static Optional<String> findHolder(String address, String device) throws InterruptedException {
    try (var socket = new DatagramSocket()) {
      Tools.HOST.run("ip", "neigh", "flush", "to", address, "dev", device);
      socket.send(new DatagramPacket(new byte[0], 0, IpSyntax.parse(address).orElseThrow(), DISCARD_PORT));
      return Wait.atMost(ARP_TIMEOUT).untilPresent(() -> neighbour(address, device));
    } catch (IOException failed) {
      throw error(address, "cannot be checked (" + failed.getMessage() + "): run the command as root");
    }
  }

  private static Optional<String> neighbour(String address, String device) throws IOException, InterruptedException {
    return Tools.HOST.readJson("ip", "-j", "neigh", "show", "to", address, "dev", device).valueStream()
        .filter(entry -> entry.has("lladdr")).map(entry -> entry.path("lladdr").asText()).findFirst();
  }

  static UserError error(String address, String problem) {
    return new UserError("--api-virtual-address=" + address + " " + problem);
  }
}
