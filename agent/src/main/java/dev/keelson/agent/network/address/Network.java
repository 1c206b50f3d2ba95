package dev.keelson.agent.network.address;

import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** An IP network such as {@code 10.0.0.0/8}, without bits after the prefix. */
public record Network(InetAddress address, int bits) implements Comparable<Network> {
  /** A network sorts directly before the networks that it contains. */
  private static final Comparator<Network> ORDER = Comparator.comparing(Network::family)
      .thenComparing(network -> network.address.getAddress(), Arrays::compareUnsigned).thenComparingInt(Network::bits);

  public Network {
    var bytes = address.getAddress();
    for (int bit = bits; bit < bytes.length * Byte.SIZE; bit++) {
      bytes[bit / Byte.SIZE] &= (byte) ~(0x80 >> (bit % Byte.SIZE));
    }
    address = address(bytes);
  }

  private static InetAddress address(byte[] bytes) {
    try {
      return InetAddress.getByAddress(bytes);
    } catch (UnknownHostException impossible) {
      throw new IllegalStateException(impossible); // The length is that of an address.
    }
  }

  /** Accepts what the API accepts: spaces around the text, leading zeros in the prefix length, and host bits. */
  public static Optional<Network> parse(String text) {
    var stripped = text.strip();
    if (!IpSyntax.cidrErrors(stripped).isEmpty()) {
      return Optional.empty();
    }
    var halves = stripped.split("/", 2);
    return IpSyntax.parse(halves[0]).map(address -> new Network(address, Integer.parseInt(halves[1])));
  }

  /** Parses the texts, and skips invalid ones. */
  public static List<Network> parseAll(List<String> texts) {
    return texts.stream().flatMap(text -> parse(text).stream()).toList();
  }

  /** Returns the network that contains only this address. */
  public static Network of(InetAddress address) {
    return new Network(address, address.getAddress().length * Byte.SIZE);
  }

  /** Removes networks that others contain, because the kernel's sets reject overlaps. Keeps the order. */
  public static List<Network> withoutOverlaps(Collection<Network> networks) {
    var outermost = new TreeSet<Network>();
    for (var network : new TreeSet<>(networks)) {
      if (outermost.isEmpty() || !outermost.last().contains(network)) {
        outermost.add(network);
      }
    }
    return networks.stream().distinct().filter(outermost::contains).toList();
  }

  public Family family() {
    return Family.of(address);
  }

  /** Returns the first host address, which in a pod network belongs to the node's bridge. */
  public InetAddress gateway() {
    var bytes = address.getAddress();
    bytes[bytes.length - 1]++;
    return address(bytes);
  }

  /** A network also contains itself. */
  public boolean contains(Network other) {
    return family() == other.family() && bits <= other.bits && equals(new Network(other.address, bits));
  }

  public boolean overlaps(Network other) {
    return contains(other) || other.contains(this);
  }

  @Override
  public int compareTo(Network other) {
    return ORDER.compare(this, other);
  }

  /** Returns the canonical form (RFC 5952), which {@code ip} prints too. */
  @Override
  public String toString() {
    return IpSyntax.text(address) + "/" + bits;
  }
}
