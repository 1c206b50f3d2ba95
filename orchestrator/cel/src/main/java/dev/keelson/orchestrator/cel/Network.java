package dev.keelson.orchestrator.cel;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * An IP network.
 *
 * @param address the address as written, including host bits
 */
record Network(InetAddress address, int bits) {
  static Optional<Network> parse(String text) {
    var parts = text.split("/", -1);
    if (parts.length != 2 || !parts[1].matches("0|[1-9]\\d{0,2}")) {
      return Optional.empty();
    }
    int bits = Integer.parseInt(parts[1]);
    return AddressFunctions.parse(parts[0]).filter(address -> bits <= address.getAddress().length * Byte.SIZE)
        .map(address -> new Network(address, bits));
  }

  boolean contains(InetAddress other) {
    return other.getAddress().length == address.getAddress().length
        && new Network(other, bits).masked().address().equals(masked().address());
  }

  boolean contains(Network other) {
    return other.bits >= bits && contains(other.address);
  }

  /** Returns the network with the host bits cleared. */
  Network masked() {
    var bytes = address.getAddress();
    for (int i = 0; i < bytes.length; i++) {
      int kept = Math.clamp(bits - i * (long) Byte.SIZE, 0, Byte.SIZE);
      bytes[i] &= (byte) (0xff << (Byte.SIZE - kept));
    }
    try {
      return new Network(InetAddress.getByAddress(bytes), bits);
    } catch (UnknownHostException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  public String toString() {
    return AddressFunctions.text(address) + "/" + bits;
  }
}
