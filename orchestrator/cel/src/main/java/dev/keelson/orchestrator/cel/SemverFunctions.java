package dev.keelson.orchestrator.cel;

import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.keelson.orchestrator.cel.Functions.ValueType;
import dev.keelson.orchestrator.value.SemanticVersion;
import java.util.regex.Pattern;

/** Functions for semantic versions (apiserver's cel/library/semverlib). */
final class SemverFunctions {
  private static final ValueType<SemanticVersion> SELF =
      new ValueType<>(OpaqueType.create("kubernetes.Semver"), SemanticVersion.class);
  private static final ValueType<String> TEXT = new ValueType<>(SimpleType.STRING, String.class);
  private static final ValueType<Boolean> NORMALIZE = new ValueType<>(SimpleType.BOOL, Boolean.class);
  private static final Pattern LEADING_ZEROS = Pattern.compile("^0+(?=[0-9])");

  private SemverFunctions() {}

  static void add(Functions functions) {
    functions
        .global("semver", SELF.type(), TEXT, SemanticVersion::parse)
        .global("semver", SELF.type(), TEXT, NORMALIZE, SemverFunctions::parse)
        .global("isSemver", SimpleType.BOOL, TEXT, text -> isVersion(text, false))
        .global("isSemver", SimpleType.BOOL, TEXT, NORMALIZE, SemverFunctions::isVersion)
        .member("major", SimpleType.INT, SELF, SemanticVersion::major)
        .member("minor", SimpleType.INT, SELF, SemanticVersion::minor)
        .member("patch", SimpleType.INT, SELF, SemanticVersion::patch)
        .member("compareTo", SimpleType.INT, SELF, SELF, (one, other) -> (long) one.compareTo(other))
        .member("isGreaterThan", SimpleType.BOOL, SELF, SELF, (one, other) -> one.compareTo(other) > 0)
        .member("isLessThan", SimpleType.BOOL, SELF, SELF, (one, other) -> one.compareTo(other) < 0);
  }

  private static boolean isVersion(String text, boolean normalize) {
    try {
      var _ = parse(text, normalize);
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /** Normalizing accepts a leading "v", leading zeros, and a missing minor or patch number. */
  private static SemanticVersion parse(String text, boolean normalize) {
    if (!normalize) {
      return SemanticVersion.parse(text);
    }
    var parts = (text.startsWith("v") ? text.substring(1) : text).split("\\.", 3);
    var last = parts[parts.length - 1];
    if (parts.length < 3 && (last.contains("+") || last.contains("-"))) {
      throw new IllegalArgumentException("short version cannot contain PreRelease/Build meta data");
    }
    for (int i = 0; i < parts.length; i++) {
      parts[i] = LEADING_ZEROS.matcher(parts[i]).replaceFirst("");
    }
    return SemanticVersion.parse(String.join(".", parts) + ".0".repeat(3 - parts.length));
  }
}
