package dev.keelson.agent.network.balancer;

import dev.keelson.agent.network.address.InternetChecksum;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/** Builds frames of neighbour discovery, IPv6's counterpart of ARP (RFC 4861). */
final class NeighbourDiscovery {
  private static final byte[] ALL_NODES = HexFormat.of().parseHex("ff020000000000000000000000000001");
  /** The solicited-node multicast address; its last three bytes are taken from the target address. */
  private static final byte[] SOLICITED_NODE = HexFormat.of().parseHex("ff0200000000000000000001ff000000");
  /** A multicast group's Ethernet address is this, and the group's last four bytes. */
  private static final short MULTICAST = 0x3333;

  private static final short IPV6 = (short) 0x86dd;
  private static final int VERSION = 0x6000_0000;
  private static final byte ICMPV6 = 58;

  /** The hop limit that proves that no router has forwarded the packet. */
  private static final byte HOPS = (byte) 255;

  private static final byte SOLICITATION = (byte) 135;
  private static final byte ADVERTISEMENT = (byte) 136;

  /** The flag that makes neighbours replace their cache entry. */
  private static final int OVERRIDE = 0x2000_0000;

  /** The headers of the link-layer address options: type, and a length of eight bytes. */
  private static final short SOURCE_MAC_OPTION = 0x0101;
  private static final short TARGET_MAC_OPTION = 0x0201;

  private static final int FRAME_HEADER_BYTES = 14;
  private static final int PACKET_HEADER_BYTES = 40;
  private static final int MESSAGE_BYTES = 32;
  private static final int CHECKSUM = 2;

  private NeighbourDiscovery() {}

  /** Builds an unsolicited advertisement (§7.2.6). */
  static byte[] advertisement(byte[] mac, byte[] address) {
    return frame(mac, address, ALL_NODES, message(ADVERTISEMENT, OVERRIDE, address, TARGET_MAC_OPTION, mac));
  }

  static byte[] solicitation(byte[] mac, byte[] own, byte[] address) {
    var group = ByteBuffer.wrap(SOLICITED_NODE.clone()).put(address.length - 3, address, address.length - 3, 3);
    return frame(mac, own, group.array(), message(SOLICITATION, 0, address, SOURCE_MAC_OPTION, mac));
  }

  private static byte[] message(byte type, int flags, byte[] address, short option, byte[] mac) {
    return ByteBuffer.allocate(MESSAGE_BYTES).put(type).put((byte) 0).putShort((short) 0)
        .putInt(flags).put(address).putShort(option).put(mac).array();
  }

  private static byte[] frame(byte[] mac, byte[] source, byte[] group, byte[] message) {
    ByteBuffer.wrap(message).putShort(CHECKSUM, InternetChecksum.of(source, group, ICMPV6, message));
    return ByteBuffer.allocate(FRAME_HEADER_BYTES + PACKET_HEADER_BYTES + MESSAGE_BYTES)
        .putShort(MULTICAST).put(group, group.length - Integer.BYTES, Integer.BYTES).put(mac).putShort(IPV6)
        .putInt(VERSION).putShort((short) MESSAGE_BYTES).put(ICMPV6).put(HOPS).put(source).put(group)
        .put(message).array();
  }
}
