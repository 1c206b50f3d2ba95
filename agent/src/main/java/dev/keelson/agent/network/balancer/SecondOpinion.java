package dev.keelson.agent.network.balancer;

import dev.keelson.agent.linux.NeighbourSocket;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * An Ethernet frame between the standby nodes of an address. A standby whose probe gets no reply broadcasts a request,
 * and a standby that does get replies responds with the holder. So a partition between two nodes does not give the
 * address a second holder.
 *
 * @param sender the sender's MAC address
 * @param holder the holder's MAC address; empty in a request
 */
record SecondOpinion(String sender, InetAddress address, Optional<String> holder) {
  private static final HexFormat MAC_FORMAT = HexFormat.ofDelimiter(":");
  private static final String BROADCAST = "ff:ff:ff:ff:ff:ff";
  /** Other programs may use the same EtherType. */
  private static final int MAGIC = 0x4b4c_4231;
  private static final int MAC_BYTES = 6;
  private static final int MAGIC_OFFSET = 14;
  private static final int HOLDER_OFFSET = 18;
  private static final int LENGTH_OFFSET = 24;
  private static final int FRAME_BYTES = 41;

  static byte[] request(String sender, InetAddress address) {
    return frame(BROADCAST, sender, address, BROADCAST);
  }

  byte[] response(String responder, String holderMac) {
    return frame(sender, responder, address, holderMac);
  }

  private static byte[] frame(String to, String from, InetAddress address, String holder) {
    return ByteBuffer.allocate(FRAME_BYTES).put(MAC_FORMAT.parseHex(to)).put(MAC_FORMAT.parseHex(from))
        .putShort(NeighbourSocket.Frames.EXPERIMENTAL.etherType()).putInt(MAGIC).put(MAC_FORMAT.parseHex(holder))
        .put((byte) address.getAddress().length).put(address.getAddress()).array();
  }

  static Optional<SecondOpinion> parse(byte[] frame) {
    if (frame.length < FRAME_BYTES || ByteBuffer.wrap(frame).getInt(MAGIC_OFFSET) != MAGIC) {
      return Optional.empty();
    }
    int start = LENGTH_OFFSET + 1;
    try {
      return Optional.of(new SecondOpinion(MAC_FORMAT.formatHex(frame, MAC_BYTES, 2 * MAC_BYTES),
          InetAddress.getByAddress(Arrays.copyOfRange(frame, start, start + Byte.toUnsignedInt(frame[LENGTH_OFFSET]))),
          Optional.of(MAC_FORMAT.formatHex(frame, HOLDER_OFFSET, LENGTH_OFFSET))
          .filter(mac -> !mac.equals(BROADCAST))));
    } catch (UnknownHostException wrongLength) {
      return Optional.empty();
    }
  }
}
