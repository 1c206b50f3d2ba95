package dev.keelson.agent.network.address;

import java.nio.ByteBuffer;

/** The checksum of TCP and ICMPv6, which also covers a part of the IP header (RFC 8200 §8.1). */
public final class InternetChecksum {
  private InternetChecksum() {}

  /** Computes the checksum of a message of an even length whose checksum is still zero. */
  public static short of(byte[] source, byte[] destination, byte protocol, byte[] message) {
    int sum = sumOfWords(source) + sumOfWords(destination) + protocol + message.length + sumOfWords(message);
    sum = (sum >>> Short.SIZE) + (sum & 0xffff);
    return (short) ~(sum + (sum >>> Short.SIZE));
  }

  private static int sumOfWords(byte[] bytes) {
    return ByteBuffer.wrap(bytes).asCharBuffer().chars().sum();
  }
}
