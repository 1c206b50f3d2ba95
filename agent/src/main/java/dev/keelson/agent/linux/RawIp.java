package dev.keelson.agent.linux;

import static dev.keelson.agent.linux.PacketSockets.LIBC;
import static dev.keelson.agent.linux.PacketSockets.check;
import static dev.keelson.agent.linux.PacketSockets.struct;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;

/** Sends whole IP packets, with any source address. */
public final class RawIp {
  private static final int AF_INET = 2;
  private static final int AF_INET6 = 10;
  private static final int SOCK_RAW = 3;
  private static final int SOCK_NONBLOCK = 04000;
  private static final int IPPROTO_RAW = 255;
  private static final int SOCKADDR_IN6_BYTES = 28;

  private RawIp() {}

  /** Sends in the calling thread's network namespace. The kernel fills in the checksum of an IPv4 header. */
  public static void send(InetAddress destination, byte[] packet) throws IOException {
    boolean ipv4 = destination instanceof Inet4Address;
    int family = ipv4 ? AF_INET : AF_INET6;
    int file = LIBC.socket(family, SOCK_RAW | SOCK_NONBLOCK | Syscalls.O_CLOEXEC, IPPROTO_RAW);
    check(file, "cannot open a raw IP socket");
    try {
      var address = struct(SOCKADDR_IN6_BYTES).putShort((short) family).put(ipv4 ? 4 : 8, destination.getAddress())
          .array();
      check(LIBC.sendto(file, packet, packet.length, 0, address, address.length),
          "cannot send a packet to " + destination.getHostAddress());
    } finally {
      int _ = LIBC.close(file);
    }
  }
}
