package dev.keelson.setup.check;

import java.util.regex.Pattern;

/** A port that other machines connect to. */
record Port(String protocol, int number) {
  /** Whether a list such as {@code 22,6000:7000} or {@code { 22, 6000-7000 }} has this number. */
  boolean isIn(String list) {
    return Pattern.compile("(\\d{1,5})(?:[-:](\\d{1,5}))?").matcher(list).results().anyMatch(range ->
        Integer.parseInt(range.group(1)) <= number
            && number <= Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)));
  }

  @Override
  public String toString() {
    return number + "/" + protocol;
  }
}
