package dev.keelson.orchestrator.allocate;

import dev.keelson.orchestrator.value.IpNumber;
import dev.keelson.orchestrator.value.IpSyntax;
import java.math.BigInteger;

/**
 * A range of cluster addresses, without its first and last one.
 *
 * @param base the first address of the range, which is never given out
 * @param size how many addresses may be given out
 */
record AddressRange(IpNumber base, int size, String cidr) {
  /** The bands for requested and for arbitrary addresses meet here (KEP-3070). */
  private static final int LOWER_BAND_MIN = 16;
  private static final int LOWER_BAND_MAX = 256;

  static AddressRange of(String cidr) {
    int slash = cidr.indexOf('/');
    if (slash < 0) {
      throw new IllegalArgumentException("service IP range \"" + cidr + "\" must be a CIDR such as 10.96.0.0/12");
    }
    var address = IpNumber.of(cidr.substring(0, slash));
    int length = Integer.parseInt(cidr.substring(slash + 1));
    int free = address.bits() - length;
    if (free < 2 || free > Limits.RANGE_BITS_MAX) {
      throw new IllegalArgumentException("service IP range \"" + cidr + "\" must be between /"
          + (address.bits() - Limits.RANGE_BITS_MAX) + " and /" + (address.bits() - 2));
    }
    var base = address.network(length);
    return new AddressRange(base, (1 << free) - 2, base + "/" + length);
  }

  /** As Services and nodes call it. */
  String family() {
    return base.isSix() ? "IPv6" : "IPv4";
  }

  /** The address that belongs to the service {@code kubernetes}. */
  String first() {
    return at(0);
  }

  String baseText() {
    return base.toString();
  }

  /** Below this offset are addresses that are only given out on request, as long as there are others. */
  int lowerBand() {
    int all = size + 2;
    return all <= LOWER_BAND_MIN ? 0 : Math.clamp(all / LOWER_BAND_MIN, LOWER_BAND_MIN, LOWER_BAND_MAX);
  }

  String at(int offset) {
    return base.plus(1L + offset).toString();
  }

  boolean contains(String address) {
    if (IpSyntax.parse(address).isEmpty()) {
      return false;
    }
    var other = IpNumber.of(address);
    var offset = other.number().subtract(base.number());
    return other.bits() == base.bits() && offset.signum() > 0 && offset.compareTo(BigInteger.valueOf(size)) <= 0;
  }
}
