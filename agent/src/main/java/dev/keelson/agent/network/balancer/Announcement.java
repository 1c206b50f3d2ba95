package dev.keelson.agent.network.balancer;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/** Builds the gratuitous ARP or IPv6 neighbour advertisement that updates neighbours' caches after an IP moves. */
final class Announcement {
  private static final byte[] BROADCAST = HexFormat.of().parseHex("ffffffffffff");
  private static final int BYTES = 42;
  private static final short ARP = 0x0806;
  private static final short ETHERNET = 1;
  private static final short IPV4 = 0x0800;
  private static final short REQUEST = 1;

  private Announcement() {}

  interface FrameSender {
    void send(int device, byte[] frame) throws IOException;
  }

  /** Builds the frame that maps an IP address to a MAC address such as {@code 02:42:ac:11:00:02}. */
  static byte[] of(String mac, String address) {
    var sender = HexFormat.ofDelimiter(":").parseHex(mac);
    var ip = InetAddress.ofLiteral(address).getAddress();
    return ip.length == Integer.BYTES ? request(sender, ip) : NeighbourDiscovery.advertisement(sender, ip);
  }

  /** Announces another machine's MAC address. The frame's source stays the sender, or switches learn a wrong port. */
  static byte[] onBehalf(String mac, String address, String sender) {
    return ByteBuffer.wrap(of(mac, address)).put(BROADCAST.length, HexFormat.ofDelimiter(":").parseHex(sender))
        .array();
  }

  /** Gratuitous ARP (RFC 5227 §3). */
  private static byte[] request(byte[] sender, byte[] ip) {
    return ByteBuffer.allocate(BYTES).put(BROADCAST).put(sender).putShort(ARP)
        .putShort(ETHERNET).putShort(IPV4).put((byte) sender.length).put((byte) ip.length).putShort(REQUEST)
        .put(sender).put(ip).put(new byte[sender.length]).put(ip).array();
  }
}
