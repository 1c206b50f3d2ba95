package dev.keelson.orchestrator.value;

import java.math.BigInteger;

/**
 * An IP address that can be counted on from.
 *
 * @param bits 32 or 128
 */
public record IpNumber(int bits, BigInteger number) {
  /**
   * Reads one.
   *
   * @throws IllegalArgumentException when the text is no address
   */
  public static IpNumber of(String text) {
    var bytes = IpSyntax.parse(text).orElseThrow(() -> new IllegalArgumentException("invalid IP: " + text))
        .getAddress();
    return new IpNumber(bytes.length * Byte.SIZE, new BigInteger(1, bytes));
  }

  public boolean isSix() {
    return bits > Integer.SIZE;
  }

  /** The next one, and so on. */
  public IpNumber plus(long steps) {
    return new IpNumber(bits, number.add(BigInteger.valueOf(steps)));
  }

  /** The first address of the network in which this one is, when networks have so many bits in common. */
  public IpNumber network(int length) {
    if (length < 0 || length > bits) {
      throw new IllegalArgumentException("invalid prefix length " + length);
    }
    return new IpNumber(bits, number.shiftRight(bits - length).shiftLeft(bits - length));
  }

  /** As {@link IpSyntax#text} writes it. */
  @Override
  public String toString() {
    if (!isSix()) {
      int value = number.intValue();
      return "%d.%d.%d.%d".formatted(value >>> 24, (value >> 16) & 0xff, (value >> 8) & 0xff, value & 0xff);
    }
    var groups = "%032x".formatted(number).replaceAll(".{4}(?!$)", "$0:");
    return IpSyntax.parse(groups).map(IpSyntax::text).orElseThrow();
  }
}
