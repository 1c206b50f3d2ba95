package dev.keelson.agent.hollow;

import java.util.BitSet;
import java.util.Optional;

/**
 * Allocates the pod addresses of a node from an IPv4 network, one after another, so that a released address is not
 * reused immediately. Only the pod loop calls it.
 */
final class AddressPool {
  /** The network's own address and the bridge's. */
  private static final int RESERVED = 2;

  /** Fewer host bits leave no address for a pod; no node needs more than the maximum. */
  private static final int HOST_BITS_MIN = 2;
  private static final int HOST_BITS_MAX = 16;

  private final int network;
  private final int size;
  private final BitSet taken = new BitSet();
  private int cursor = RESERVED - 1;

  private AddressPool(int network, int hostBits) {
    this.network = network;
    this.size = 1 << hostBits;
  }

  /** Parses a CIDR such as {@code 10.244.3.0/24}; empty if it is not a usable IPv4 network. */
  static Optional<AddressPool> of(String cidr) {
    var parts = cidr.split("[./]", -1);
    if (parts.length != 5 || !cidr.matches("[0-9./]+")) {
      return Optional.empty();
    }
    int network = 0;
    for (int i = 0; i < 4; i++) {
      network = network << 8 | Integer.parseInt(parts[i]);
    }
    int bits = 32 - Integer.parseInt(parts[4]);
    return bits < HOST_BITS_MIN ? Optional.empty()
        : Optional.of(new AddressPool(network, Math.min(bits, HOST_BITS_MAX)));
  }

  /** Allocates the next free address; empty if there is none. */
  Optional<String> allocate() {
    int free = taken.nextClearBit(Math.max(cursor + 1, RESERVED));
    if (free >= size - 1) {
      free = taken.nextClearBit(RESERVED);
    }
    if (free >= size - 1) {
      return Optional.empty();
    }
    taken.set(free);
    cursor = free;
    return Optional.of(text(network + free));
  }

  /** Marks an address as already in use. */
  void markUsed(String address) {
    offset(address).ifPresent(taken::set);
  }

  void release(String address) {
    offset(address).ifPresent(taken::clear);
  }

  private Optional<Integer> offset(String address) {
    int value = 0;
    for (var part : address.split("\\.", -1)) {
      value = value << 8 | Integer.parseInt(part);
    }
    int offset = value - network;
    return offset >= 0 && offset < size ? Optional.of(offset) : Optional.empty();
  }

  private static String text(int address) {
    return (address >>> 24) + "." + (address >>> 16 & 255) + "." + (address >>> 8 & 255) + "." + (address & 255);
  }
}
