package dev.keelson.orchestrator.value;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A version as semver.org 2.0.0 defines it. Build metadata is checked and dropped: it takes no part in comparisons.
 *
 * @param major unsigned, like {@code minor} and {@code patch}
 */
public record SemanticVersion(long major, long minor, long patch, List<String> preRelease)
    implements Comparable<SemanticVersion> {
  private static final Pattern NUMBER = Pattern.compile("[0-9]+");
  private static final Pattern IDENTIFIER = Pattern.compile("[0-9A-Za-z-]+");

  /** Parses a version, or throws an IllegalArgumentException. */
  public static SemanticVersion parse(String text) {
    if (text.isEmpty()) {
      throw new IllegalArgumentException("Version string empty");
    }
    var parts = text.split("\\.", 3);
    if (parts.length != 3) {
      throw new IllegalArgumentException("No Major.Minor.Patch elements found");
    }
    var withBuild = parts[2].split("\\+", 2);
    var withPreRelease = withBuild[0].split("-", 2);
    var version = new SemanticVersion(number(parts[0], "major"), number(parts[1], "minor"),
        number(withPreRelease[0], "patch"), identifiers(withPreRelease, "prerelease"));
    version.preRelease.stream().filter(SemanticVersion::isNumber).forEach(each -> number(each, "prerelease"));
    var _ = identifiers(withBuild, "build meta data");
    return version;
  }

  private static List<String> identifiers(String[] split, String name) {
    var all = split.length < 2 ? List.<String>of() : List.of(split[1].split("\\.", -1));
    for (var identifier : all) {
      if (!IDENTIFIER.matcher(identifier).matches()) {
        throw new IllegalArgumentException("Invalid character(s) found in " + name + " \"" + identifier + "\"");
      }
    }
    return all;
  }

  private static boolean isNumber(String text) {
    return NUMBER.matcher(text).matches();
  }

  private static long number(String text, String name) {
    if (!isNumber(text)) {
      throw new IllegalArgumentException("Invalid character(s) found in " + name + " number \"" + text + "\"");
    }
    if (text.length() > 1 && text.charAt(0) == '0') {
      throw new IllegalArgumentException(Character.toUpperCase(name.charAt(0)) + name.substring(1)
          + " number must not contain leading zeroes \"" + text + "\"");
    }
    return Long.parseUnsignedLong(text);
  }

  @Override
  public int compareTo(SemanticVersion other) {
    int order = major != other.major ? Long.compareUnsigned(major, other.major)
        : minor != other.minor ? Long.compareUnsigned(minor, other.minor) : Long.compareUnsigned(patch, other.patch);
    if (order == 0) {
      order = Boolean.compare(preRelease.isEmpty(), other.preRelease.isEmpty());
    }
    for (int i = 0; order == 0 && i < Math.min(preRelease.size(), other.preRelease.size()); i++) {
      order = compare(preRelease.get(i), other.preRelease.get(i));
    }
    return Integer.signum(order != 0 ? order : preRelease.size() - other.preRelease.size());
  }

  /** Numbers come before other identifiers. */
  private static int compare(String one, String other) {
    if (isNumber(one) != isNumber(other)) {
      return isNumber(one) ? -1 : 1;
    }
    return isNumber(one) && one.length() != other.length() ? one.length() - other.length() : one.compareTo(other);
  }
}
