package dev.keelson.orchestrator.value;

import java.math.BigInteger;
import java.util.Optional;

/**
 * A range of IP addresses.
 *
 * @param base its first address
 * @param length the prefix length
 */
public record IpNetwork(IpNumber base, int length) {
  /** Returns empty if the text is not a CIDR. Bits beyond the prefix are ignored. */
  public static Optional<IpNetwork> parse(String cidr) {
    if (!IpSyntax.cidrErrors(cidr).isEmpty()) {
      return Optional.empty();
    }
    int slash = cidr.indexOf('/');
    int length = Integer.parseInt(cidr.substring(slash + 1));
    return Optional.of(new IpNetwork(IpNumber.of(cidr.substring(0, slash)).network(length), length));
  }

  /** The number of its addresses without the first and the last one. */
  public BigInteger hostCount() {
    return BigInteger.ONE.shiftLeft(base.bits() - length).subtract(BigInteger.TWO).max(BigInteger.ZERO);
  }

  /** Whether the text is an address of this network, other than the first and the last one. */
  public boolean hasHost(String address) {
    if (IpSyntax.parse(address).isEmpty()) {
      return false;
    }
    var other = IpNumber.of(address);
    var offset = other.number().subtract(base.number());
    return other.bits() == base.bits() && offset.signum() > 0 && offset.compareTo(hostCount()) <= 0;
  }

  /** The canonical form. */
  @Override
  public String toString() {
    return base + "/" + length;
  }
}
