package dev.keelson.orchestrator.upgrade;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Orders versions as dpkg does: {@code 0.9 < 0.10~rc1 < 0.10 < 0.10-1 < 0.10+local < 0.10.1 < 1:0.1}. */
public final class PackageVersions {
  private static final Pattern TEXT_AND_NUMBER = Pattern.compile("(\\D*)(\\d*)");

  private PackageVersions() {}

  /** Negative if {@code left} is older. */
  public static int compare(String left, String right) {
    return Arrays.compare(parts(left), parts(right), PackageVersions::comparePart);
  }

  /** Epoch, upstream version and revision. */
  private static String[] parts(String version) {
    int start = version.indexOf(':') + 1;
    int hyphen = version.lastIndexOf('-');
    return new String[] {version.substring(0, Math.max(0, start - 1)),
        version.substring(start, hyphen < start ? version.length() : hyphen),
        hyphen < start ? "" : version.substring(hyphen + 1)};
  }

  private static int comparePart(String left, String right) {
    var ours = TEXT_AND_NUMBER.matcher(left).results().toList();
    var theirs = TEXT_AND_NUMBER.matcher(right).results().toList();
    int order = 0;
    for (int i = 0; order == 0 && i < Math.max(ours.size(), theirs.size()); i++) {
      // The last match is always empty, and pads the shorter version.
      var one = ours.get(Math.min(i, ours.size() - 1));
      var other = theirs.get(Math.min(i, theirs.size() - 1));
      order = Arrays.compare(weights(one.group(1)), weights(other.group(1)));
      if (order == 0) {
        order = new BigInteger("0" + one.group(2)).compareTo(new BigInteger("0" + other.group(2)));
      }
    }
    return order;
  }

  /** A tilde sorts before the end of the text, and letters before other characters. */
  private static int[] weights(String text) {
    return IntStream.concat(text.chars().map(c -> c == '~' ? -1 : Character.isLetter(c) ? c : c + 256), IntStream.of(0))
        .toArray();
  }
}
