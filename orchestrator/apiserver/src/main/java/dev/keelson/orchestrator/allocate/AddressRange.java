package dev.keelson.orchestrator.allocate;

import dev.keelson.orchestrator.types.core.v1.IPFamily;
import dev.keelson.orchestrator.value.IpNetwork;
import java.math.BigInteger;

/** A range of cluster addresses, without its first and last one. */
record AddressRange(IpNetwork network) {
  /** The smallest size of the lower band, which is kept for explicitly requested addresses (KEP-3070). */
  private static final int LOWER_BAND_MIN = 16;
  private static final int LOWER_BAND_MAX = 256;

  /** Reads a range of {@code --service-cluster-ip-range}. */
  static AddressRange of(String cidr) {
    var network = IpNetwork.parse(cidr).orElseThrow(() ->
        new IllegalArgumentException("service IP range \"" + cidr + "\" must be a CIDR such as 10.96.0.0/12"));
    int bits = network.base().bits();
    int free = bits - network.length();
    if (free < 2 || free > Limits.RANGE_BITS_MAX) {
      throw new IllegalArgumentException("service IP range \"" + cidr + "\" must be between /"
          + (bits - Limits.RANGE_BITS_MAX) + " and /" + (bits - 2));
    }
    return new AddressRange(network);
  }

  IPFamily family() {
    return network.base().isV6() ? IPFamily.IPV6 : IPFamily.IPV4;
  }

  /** Returns how many addresses the allocator chooses from. Higher ones are only allocated on explicit request. */
  int size() {
    return network.hostCount().min(BigInteger.valueOf(Limits.CHOICES_MAX)).intValue();
  }

  /** Returns the address of the service {@code kubernetes}. */
  String first() {
    return at(0);
  }

  /** Returns the size of the lower band, which is only allocated on request or when the upper band is full. */
  int lowerBand() {
    int all = size() + 2;
    return all <= LOWER_BAND_MIN ? 0 : Math.clamp(all / LOWER_BAND_MIN, LOWER_BAND_MIN, LOWER_BAND_MAX);
  }

  String at(int offset) {
    return network.base().plus(1L + offset).toString();
  }
}
