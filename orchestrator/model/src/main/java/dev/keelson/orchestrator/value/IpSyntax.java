package dev.keelson.orchestrator.value;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Parses IP addresses and networks. Host names are never resolved. */
public final class IpSyntax {
  /** The length of the longest valid address. */
  private static final int CHARACTERS_MAX = 45;

  /** The number of 16-bit groups in an IPv6 address. */
  private static final int GROUPS = 8;

  private static final String NOT_AN_ADDRESS = "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)";
  private static final String NOT_A_NETWORK = "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)";

  private IpSyntax() {}

  public static List<String> addressErrors(String text) {
    return parse(text).isPresent() ? List.of() : List.of(NOT_AN_ADDRESS);
  }

  /** Checks a CIDR. Host bits are allowed, since many users write {@code 10.9.8.7/24}. */
  public static List<String> cidrErrors(String text) {
    var slash = text.indexOf('/');
    var address = slash < 0 ? Optional.<InetAddress>empty() : parse(text.substring(0, slash));
    return address.isPresent() && bitsFit(text.substring(slash + 1), address.get())
        ? List.of() : List.of(NOT_A_NETWORK);
  }

  private static boolean bitsFit(String bits, InetAddress address) {
    return bits.length() <= 3 && !bits.isEmpty() && bits.chars().allMatch(digit -> Syntax.isDigit((char) digit))
        && Integer.parseInt(bits) <= address.getAddress().length * 8;
  }

  /** Whether the inner network is a strict subset of the outer one. Both must be valid CIDRs. */
  public static boolean contains(String outer, String inner) {
    var slash = outer.indexOf('/');
    var bits = Integer.parseInt(outer.substring(slash + 1));
    var innerSlash = inner.indexOf('/');
    var network = parse(outer.substring(0, slash));
    var part = parse(inner.substring(0, innerSlash));
    return network.isPresent() && part.isPresent() && Integer.parseInt(inner.substring(innerSlash + 1)) > bits
        && Arrays.equals(masked(part.get(), bits), masked(network.get(), bits));
  }

  private static byte[] masked(InetAddress address, int bits) {
    var masked = address.getAddress();
    for (var i = bits; i < masked.length * 8; i++) {
      masked[i / 8] &= (byte) ~(0x80 >> (i % 8));
    }
    return masked;
  }

  /** Checks an object's name that must be a canonical IP address. */
  static List<String> canonicalErrors(String name) {
    return parse(name)
        .map(address -> text(address).equals(name)
            ? List.<String>of() : List.of("must be a canonical format IP address"))
        .orElseGet(() -> List.of("ParseAddr(\"" + name + "\"): unable to parse IP"));
  }

  public static boolean isV6(String text) {
    return parse(text).filter(Inet6Address.class::isInstance).isPresent();
  }

  /** Formats an address as Go does: the longest run of zeros is left out (RFC 5952). */
  public static String text(InetAddress address) {
    var text = ":" + address.getHostAddress() + ":";
    for (int zeros = GROUPS; zeros > 1; zeros--) {
      var zeroRun = ":0".repeat(zeros) + ":";
      if (text.contains(zeroRun)) {
        text = text.replaceFirst(zeroRun, "::");
        break;
      }
    }
    return text.substring(text.startsWith("::") ? 0 : 1, text.length() - (text.endsWith("::") ? 0 : 1));
  }

  public static Optional<InetAddress> parse(String text) {
    if (text.isEmpty() || text.length() > CHARACTERS_MAX) {
      return Optional.empty();
    }
    try {
      return text.indexOf(':') >= 0 ? v6(text) : v4(text);
    } catch (IllegalArgumentException notAnAddress) {
      return Optional.empty();
    }
  }

  private static Optional<InetAddress> v6(String text) {
    return text.indexOf('%') >= 0 || text.indexOf('[') >= 0
        ? Optional.empty()
        : Optional.of(Inet6Address.ofLiteral(text));
  }

  /** Four numbers without leading zeros; Java alone would take {@code 10.1} for {@code 10.0.0.1}. */
  private static Optional<InetAddress> v4(String text) {
    var parts = text.split("\\.", -1);
    for (var part : parts) {
      if (part.isEmpty() || part.length() > 3 || (part.length() > 1 && part.startsWith("0"))) {
        return Optional.empty();
      }
    }
    return parts.length == 4 ? Optional.of(Inet4Address.ofLiteral(text)) : Optional.empty();
  }
}
