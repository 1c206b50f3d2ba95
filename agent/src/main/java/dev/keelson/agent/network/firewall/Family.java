package dev.keelson.agent.network.firewall;

import java.net.Inet4Address;
import java.net.InetAddress;

/** An address family. Each has its own rules. */
public enum Family {
  IPV4("ip", "ipv4_addr"), IPV6("ip6", "ipv6_addr");

  private final String ip;
  private final String type;

  Family(String ip, String type) {
    this.ip = ip;
    this.type = type;
  }

  /** Returns the family of an address or a CIDR. */
  public static Family of(String address) {
    return address.indexOf(':') < 0 ? IPV4 : IPV6;
  }

  public static Family of(InetAddress address) {
    return address instanceof Inet4Address ? IPV4 : IPV6;
  }

  /** Returns nftables' name for the family's tables and packet header. */
  public String ip() {
    return ip;
  }

  /** Returns nftables' type of an address. */
  String type() {
    return type;
  }
}
