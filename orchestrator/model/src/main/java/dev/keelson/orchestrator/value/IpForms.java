package dev.keelson.orchestrator.value;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the spellings of addresses and networks that programs interpret differently (KEP-4858). Each method expects a
 * text that {@link IpSyntax} accepts.
 */
public final class IpForms {
  private static final Pattern LEADING_ZEROS = Pattern.compile("(?<![^.])0+(?=\\d+(\\.|$))");

  private IpForms() {}

  /** The address as Go writes it. Any other text is returned as it is. */
  public static String canonical(String address) {
    return address.indexOf(':') < 0 ? address : IpSyntax.parse(address).map(IpSyntax::text).orElse(address);
  }

  /** Turns {@code 192.000.2.1} into {@code 192.0.2.1}. Returns empty for any other kind of text. */
  public static Optional<String> withoutLeadingZeros(String address) {
    var plain = LEADING_ZEROS.matcher(address).replaceAll("");
    return Optional.of(plain).filter(_ -> !plain.equals(address) && IpSyntax.parse(plain).isPresent());
  }

  /** Whether it is an IPv4-mapped address, such as {@code ::ffff:10.0.0.1}. */
  public static boolean isMapped(String address) {
    return address.indexOf(':') >= 0 && !IpSyntax.isV6(address);
  }

  public static List<String> ambiguousAddress(String address) {
    return isMapped(address) ? List.of("must not be an IPv4-mapped IPv6 address") : List.of();
  }

  /** Reports an ambiguous or non-canonical spelling. */
  public static List<String> nonCanonicalAddress(String address) {
    return isMapped(address) ? ambiguousAddress(address) : nonCanonicalErrors(address, canonical(address));
  }

  public static List<String> ambiguousNetwork(String cidr) {
    if (hasPaddedLength(cidr)) {
      return List.of("must not have leading 0s in IP or prefix length");
    }
    if (isMapped(addressOf(cidr))) {
      return List.of("must not have an IPv4-mapped IPv6 address");
    }
    return hasHostBits(cidr) ? List.of("must not have bits set beyond the prefix length") : List.of();
  }

  /** Reports an ambiguous or non-canonical spelling. */
  public static List<String> nonCanonicalNetwork(String cidr) {
    var problems = ambiguousNetwork(cidr);
    return problems.isEmpty() ? nonCanonicalErrors(cidr, IpNetwork.parse(cidr).orElseThrow().toString()) : problems;
  }

  /** Whether the prefix length has a leading zero, as in {@code 10.0.0.0/08}. */
  public static boolean hasPaddedLength(String cidr) {
    return cidr.contains("/0") && !cidr.endsWith("/0");
  }

  /** Whether bits beyond the prefix are set, as in {@code 10.0.0.1/8}. */
  public static boolean hasHostBits(String cidr) {
    return !IpNetwork.parse(cidr).orElseThrow().base().equals(IpNumber.of(addressOf(cidr)));
  }

  public static String addressOf(String cidr) {
    return cidr.substring(0, cidr.indexOf('/'));
  }

  private static List<String> nonCanonicalErrors(String text, String canonical) {
    return text.equals(canonical) ? List.of() : List.of("must be in canonical form (\"" + canonical + "\")");
  }
}
