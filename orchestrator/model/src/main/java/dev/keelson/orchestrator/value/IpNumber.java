package dev.keelson.orchestrator.value;

import java.math.BigInteger;

/**
 * An IP address as a number, for address arithmetic.
 *
 * @param bits 32 or 128
 */
public record IpNumber(int bits, BigInteger number) {
  /** Parses an address, or throws an {@link IllegalArgumentException}. */
  public static IpNumber of(String text) {
    var bytes = IpSyntax.parse(text).orElseThrow(() -> new IllegalArgumentException("invalid IP: " + text))
        .getAddress();
    return new IpNumber(bytes.length * Byte.SIZE, new BigInteger(1, bytes));
  }

  public boolean isV6() {
    return bits > Integer.SIZE;
  }

  public IpNumber plus(long steps) {
    return new IpNumber(bits, number.add(BigInteger.valueOf(steps)));
  }

  /** Returns the first address of this address's network with the given prefix length. */
  public IpNumber network(int length) {
    if (length < 0 || length > bits) {
      throw new IllegalArgumentException("invalid prefix length " + length);
    }
    return new IpNumber(bits, number.shiftRight(bits - length).shiftLeft(bits - length));
  }

  /** Returns the canonical form. */
  @Override
  public String toString() {
    if (!isV6()) {
      int value = number.intValue();
      return "%d.%d.%d.%d".formatted(value >>> 24, (value >> 16) & 0xff, (value >> 8) & 0xff, value & 0xff);
    }
    var groups = "%032x".formatted(number).replaceAll(".{4}(?!$)", "$0:");
    return IpSyntax.parse(groups).map(IpSyntax::text).orElseThrow();
  }
}
