package dev.keelson.setup.check;

import java.util.Optional;
import java.util.regex.Pattern;

/** The first version number in a text, such as the output of {@code --version}. */
record Version(int major, int minor, String text) {
  private static final Pattern NUMBER = Pattern.compile("(\\d{1,6})\\.(\\d{1,6})(\\.\\d+)?");

  static Optional<Version> findIn(String text) {
    return NUMBER.matcher(text).results().findFirst()
        .map(found -> new Version(Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2)), found.group()));
  }

  boolean isBefore(int otherMajor, int otherMinor) {
    return major < otherMajor || (major == otherMajor && minor < otherMinor);
  }
}
