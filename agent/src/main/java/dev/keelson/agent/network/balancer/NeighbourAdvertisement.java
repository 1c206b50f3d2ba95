package dev.keelson.agent.network.balancer;

import java.nio.ByteBuffer;
import java.util.HexFormat;

/** What ARP's announcement is in IPv6: an advertisement that nobody has asked for (RFC 4861 §7.2.6). */
final class NeighbourAdvertisement {
  /** All nodes of the wire, as a card's address and as ff02::1. */
  private static final byte[] EVERYBODY = HexFormat.of().parseHex("333300000001");
  private static final byte[] ALL_NODES = HexFormat.of().parseHex("ff020000000000000000000000000001");

  private static final short IPV6 = (short) 0x86dd;
  private static final int VERSION = 0x6000_0000;
  private static final byte ICMPV6 = 58;

  /** A router would have taken one off. */
  private static final byte HOPS = (byte) 255;

  private static final byte ADVERTISEMENT = (byte) 136;

  /** What neighbours know already is to be replaced. */
  private static final int OVERRIDE = 0x2000_0000;

  /** The sender's card, in one unit of eight bytes. */
  private static final short CARD_FOLLOWS = 0x0201;

  private static final int FRAME_HEADER_BYTES = 14;
  private static final int PACKET_HEADER_BYTES = 40;
  private static final int MESSAGE_BYTES = 32;

  private NeighbourAdvertisement() {}

  static byte[] of(byte[] card, byte[] address) {
    return ByteBuffer.allocate(FRAME_HEADER_BYTES + PACKET_HEADER_BYTES + MESSAGE_BYTES)
        .put(EVERYBODY).put(card).putShort(IPV6)
        .putInt(VERSION).putShort((short) MESSAGE_BYTES).put(ICMPV6).put(HOPS).put(address).put(ALL_NODES)
        .put(message(card, address, checksum(card, address))).array();
  }

  private static byte[] message(byte[] card, byte[] address, short checksum) {
    return ByteBuffer.allocate(MESSAGE_BYTES).put(ADVERTISEMENT).put((byte) 0).putShort(checksum)
        .putInt(OVERRIDE).put(address).putShort(CARD_FOLLOWS).put(card).array();
  }

  /** Over the message and what of the packet's header matters to it (RFC 8200 §8.1). */
  private static short checksum(byte[] card, byte[] address) {
    var summed = ByteBuffer.allocate(PACKET_HEADER_BYTES + MESSAGE_BYTES).put(address).put(ALL_NODES)
        .putInt(MESSAGE_BYTES).putInt(ICMPV6).put(message(card, address, (short) 0)).flip();
    int sum = 0;
    while (summed.hasRemaining()) {
      sum += summed.getShort() & 0xffff;
    }
    sum = (sum >>> Short.SIZE) + (sum & 0xffff);
    return (short) ~(sum + (sum >>> Short.SIZE));
  }
}
