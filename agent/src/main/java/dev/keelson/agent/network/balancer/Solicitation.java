package dev.keelson.agent.network.balancer;

import dev.keelson.agent.linux.NeighbourSocket;
import dev.keelson.agent.network.firewall.Family;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/** Builds ARP requests and IPv6 neighbour solicitations, and parses their replies. */
final class Solicitation {
  private static final HexFormat MAC_FORMAT = HexFormat.ofDelimiter(":");
  private static final String BROADCAST = "ff:ff:ff:ff:ff:ff";
  /** The EtherType, then: Ethernet, IPv4, their address lengths, request. */
  private static final byte[] ARP_REQUEST = HexFormat.of().parseHex("08060001080006040001");
  private static final int ARP_BYTES = 42;
  private static final int ARP_SENDER_ADDRESS = 28;
  private static final int SOURCE_MAC = 6;
  private static final int ETHER_TYPE = 12;
  private static final int ADVERTISED_ADDRESS = 62;
  private static final int IPV6_BYTES = 16;

  private Solicitation() {}

  /** A reply: the IP address belongs to the MAC address {@code card}. */
  record Reply(InetAddress address, String card) {}

  /**
   * Builds a request; empty for an IPv6 target if the interface has no link-local address.
   *
   * @param holder the MAC address that replied last, if any; an ARP request then goes only there
   */
  static Optional<byte[]> of(BalancerDevice.Nic from, InetAddress target, Optional<String> holder) {
    var address = target.getAddress();
    var card = MAC_FORMAT.parseHex(from.address());
    if (address.length == IPV6_BYTES) {
      return from.linkLocal()
          .map(own -> NeighbourDiscovery.solicitation(card, InetAddress.ofLiteral(own).getAddress(), address));
    }
    // An ARP probe (RFC 5227 §2.1.1) has no sender address, so it changes nobody's cache.
    return Optional.of(ByteBuffer.allocate(ARP_BYTES).put(MAC_FORMAT.parseHex(holder.orElse(BROADCAST))).put(card)
        .put(ARP_REQUEST).put(card).put(ARP_BYTES - Integer.BYTES, address).array());
  }

  static NeighbourSocket.Frames replyFrames(Family family) {
    return family == Family.IPV4 ? NeighbourSocket.Frames.ARP_REPLIES : NeighbourSocket.Frames.NEIGHBOUR_ADVERTISEMENTS;
  }

  /** @param frame an ARP reply or a neighbour advertisement */
  static Optional<Reply> parseReply(byte[] frame) {
    boolean arp = frame.length >= ARP_BYTES && frame[ETHER_TYPE] == ARP_REQUEST[0];
    int start = arp ? ARP_SENDER_ADDRESS : ADVERTISED_ADDRESS;
    int end = start + (arp ? Integer.BYTES : IPV6_BYTES);
    try {
      return frame.length < end ? Optional.empty() : Optional.of(new Reply(
          InetAddress.getByAddress(Arrays.copyOfRange(frame, start, end)),
          MAC_FORMAT.formatHex(frame, SOURCE_MAC, ETHER_TYPE)));
    } catch (UnknownHostException impossible) {
      throw new IllegalStateException("an IP address has 4 or 16 bytes", impossible);
    }
  }
}
