package dev.keelson.orchestrator.cel;

import com.google.common.net.InetAddresses;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.keelson.orchestrator.cel.Functions.ValueType;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Optional;

/** Functions for IP addresses and networks (apiserver's cel/library/ip and cidr). */
final class AddressFunctions {
  private static final CelType IP = OpaqueType.create("net.IP");
  private static final CelType CIDR = OpaqueType.create("net.CIDR");
  private static final ValueType<InetAddress> ADDRESS = new ValueType<>(IP, InetAddress.class);
  private static final ValueType<Network> NETWORK = new ValueType<>(CIDR, Network.class);
  private static final ValueType<String> TEXT = new ValueType<>(SimpleType.STRING, String.class);

  private AddressFunctions() {}

  static void add(Functions functions) {
    functions
        .global("isIP", SimpleType.BOOL, TEXT, text -> parse(text).isPresent())
        .global("ip", IP, TEXT, AddressFunctions::address)
        .global("ip.isCanonical", SimpleType.BOOL, TEXT, text -> text(address(text)).equals(text))
        .global("string", SimpleType.STRING, ADDRESS, AddressFunctions::text)
        .member("family", SimpleType.INT, ADDRESS, address -> address instanceof Inet4Address ? 4L : 6L)
        .member("isUnspecified", SimpleType.BOOL, ADDRESS, InetAddress::isAnyLocalAddress)
        .member("isLoopback", SimpleType.BOOL, ADDRESS, InetAddress::isLoopbackAddress)
        .member("isLinkLocalMulticast", SimpleType.BOOL, ADDRESS, InetAddress::isMCLinkLocal)
        .member("isLinkLocalUnicast", SimpleType.BOOL, ADDRESS, InetAddress::isLinkLocalAddress)
        .member("isGlobalUnicast", SimpleType.BOOL, ADDRESS, AddressFunctions::isGlobalUnicast);
    functions
        .global("isCIDR", SimpleType.BOOL, TEXT, text -> Network.parse(text).isPresent())
        .global("cidr", CIDR, TEXT, AddressFunctions::network)
        .global("string", SimpleType.STRING, NETWORK, Network::toString)
        .member("containsIP", SimpleType.BOOL, NETWORK, ADDRESS, Network::contains)
        .member("containsIP", SimpleType.BOOL, NETWORK, TEXT, (network, text) -> network.contains(address(text)))
        .member("containsCIDR", SimpleType.BOOL, NETWORK, NETWORK, (network, other) -> network.contains(other))
        .member("containsCIDR", SimpleType.BOOL, NETWORK, TEXT, (network, text) -> network.contains(network(text)))
        .member("ip", IP, NETWORK, Network::address)
        .member("masked", CIDR, NETWORK, Network::masked)
        .member("prefixLength", SimpleType.INT, NETWORK, network -> (long) network.bits());
  }

  /** Parses more strictly than field validation: rejects IPv4-mapped addresses and groups of over four digits. */
  static Optional<InetAddress> parse(String text) {
    return IpSyntax.parse(text)
        .filter(address -> (address instanceof Inet4Address) != text.contains(":") && !text.matches(".*\\w{5}.*"));
  }

  private static InetAddress address(String text) {
    return parse(text).orElseThrow(() -> new IllegalArgumentException(
        "IP Address \"" + text + "\" parse error during conversion from string: unable to parse IP"));
  }

  private static Network network(String text) {
    return Network.parse(text).orElseThrow(() -> new IllegalArgumentException(
        "network address parse error during conversion from string: invalid CIDR address " + text));
  }

  static String text(InetAddress address) {
    return InetAddresses.toAddrString(address);
  }

  private static boolean isGlobalUnicast(InetAddress address) {
    return !address.isAnyLocalAddress() && !address.isLoopbackAddress() && !address.isMulticastAddress()
        && !address.isLinkLocalAddress() && !address.getHostAddress().equals("255.255.255.255");
  }
}
