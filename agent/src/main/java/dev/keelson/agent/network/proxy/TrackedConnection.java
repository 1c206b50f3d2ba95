package dev.keelson.agent.network.proxy;

import dev.keelson.agent.network.address.InternetChecksum;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The conntrack entry of a TCP connection or UDP flow to a service.
 *
 * @param service the address that the client has connected to
 * @param endpoint where its packets are sent
 */
record TrackedConnection(
    boolean established, InetSocketAddress client, InetSocketAddress service, InetSocketAddress endpoint) {
  private static final Pattern LINE = Pattern.compile("(?:tcp|udp) [^=]*?(ESTABLISHED )?"
      + "src=(\\S+) dst=(\\S+) sport=(\\d+) dport=(\\d+).*?src=(\\S+) dst=\\S+ sport=(\\d+) dport=\\d+.*");
  private static final byte TCP = 6;
  private static final byte HOPS = 64;
  private static final int IPV4_HEADER_BYTES = 20;
  private static final int IPV6_HEADER_BYTES = 40;
  private static final int SEGMENT_BYTES = 20;
  /** A TCP header length of five words, and the flags SYN and ACK. */
  private static final short LENGTH_AND_FLAGS = 0x5012;
  private static final int CHECKSUM_OFFSET = 16;

  /** Reads the output of {@code conntrack -L} or {@code -D}. */
  static Stream<TrackedConnection> parse(String listing) {
    return listing.lines().map(LINE::matcher).filter(Matcher::matches).map(line -> new TrackedConnection(
        line.group(1) != null, address(line.group(2), line.group(4)),
        address(line.group(3), line.group(5)), address(line.group(6), line.group(7))));
  }

  private static InetSocketAddress address(String ip, String port) {
    return new InetSocketAddress(InetAddress.ofLiteral(ip), Integer.parseInt(port));
  }

  /**
   * Builds a SYN-ACK from the service. A client never accepts one in an established connection, and responds with an
   * ACK (RFC 5961 §4). Connection tracking creates no entry for it.
   */
  byte[] challenge() {
    var from = service.getAddress().getAddress();
    var to = client.getAddress().getAddress();
    var segment = ByteBuffer.allocate(SEGMENT_BYTES).putShort((short) service.getPort())
        .putShort((short) client.getPort()).putLong(0).putShort(LENGTH_AND_FLAGS);
    segment.putShort(CHECKSUM_OFFSET, InternetChecksum.of(from, to, TCP, segment.array()));
    var header = from.length == Integer.BYTES
        ? ByteBuffer.allocate(IPV4_HEADER_BYTES + SEGMENT_BYTES).putShort((short) 0x4500)
            .putShort((short) (IPV4_HEADER_BYTES + SEGMENT_BYTES)).putInt(0).put(HOPS).put(TCP).putShort((short) 0)
        : ByteBuffer.allocate(IPV6_HEADER_BYTES + SEGMENT_BYTES).putInt(0x6000_0000).putShort((short) SEGMENT_BYTES)
            .put(TCP).put(HOPS);
    return header.put(from).put(to).put(segment.array()).array();
  }
}
