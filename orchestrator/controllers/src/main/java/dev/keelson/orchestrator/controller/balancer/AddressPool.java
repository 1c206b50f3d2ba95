package dev.keelson.orchestrator.controller.balancer;

import dev.keelson.orchestrator.value.IpNumber;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The IP ranges from which load balancer addresses are allocated. Immutable. */
public final class AddressPool {
  /** An inclusive range within one IP family. */
  private record Range(IpNumber first, IpNumber last) {
    boolean contains(IpNumber address) {
      return address.bits() == first.bits()
          && first.number().compareTo(address.number()) <= 0 && address.number().compareTo(last.number()) <= 0;
    }
  }

  private final List<Range> ranges;

  private AddressPool(List<Range> ranges) {
    this.ranges = ranges;
  }

  boolean isEmpty() {
    return ranges.isEmpty();
  }

  /**
   * Parses ranges such as {@code 10.0.0.200-10.0.0.250}, {@code fd00::100/120} or a single address.
   *
   * @throws IllegalArgumentException with the first invalid range
   */
  public static AddressPool parse(List<String> texts) {
    var ranges = new ArrayList<Range>();
    for (var text : texts) {
      try {
        ranges.add(range(text.strip()));
      } catch (IllegalArgumentException invalid) {
        throw new IllegalArgumentException("\"" + text
            + "\" is not a valid IP range, such as 10.0.0.200-10.0.0.250 or 10.0.1.0/28", invalid);
      }
    }
    return new AddressPool(List.copyOf(ranges));
  }

  private static Range range(String text) {
    int slash = text.indexOf('/');
    int dash = text.indexOf('-');
    if (slash >= 0) {
      return cidrRange(IpNumber.of(text.substring(0, slash)), Integer.parseInt(text.substring(slash + 1)));
    }
    var first = IpNumber.of(dash < 0 ? text : text.substring(0, dash).strip());
    var last = IpNumber.of(dash < 0 ? text : text.substring(dash + 1).strip());
    var range = new Range(first, last);
    if (!range.contains(last)) {
      throw new IllegalArgumentException("the last address is lower than the first");
    }
    return range;
  }

  private static Range cidrRange(IpNumber address, int length) {
    var first = address.network(length);
    var size = BigInteger.ONE.shiftLeft(address.bits() - length);
    return new Range(first, new IpNumber(address.bits(), first.number().add(size).subtract(BigInteger.ONE)));
  }

  public boolean contains(String address) {
    return ranges.stream().anyMatch(range -> range.contains(IpNumber.of(address)));
  }

  /** Returns the first address that is not in {@code taken}, whose entries are formatted by {@link IpNumber}. */
  Optional<String> firstFree(boolean ipv6, Set<String> taken) {
    for (var range : ranges) {
      for (var next = range.first(); next.isV6() == ipv6 && range.contains(next); next = next.plus(1)) {
        if (!taken.contains(next.toString())) {
          return Optional.of(next.toString());
        }
      }
    }
    return Optional.empty();
  }
}
