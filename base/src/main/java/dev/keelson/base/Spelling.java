package dev.keelson.base;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Finds the word that a user probably meant. */
public final class Spelling {
  private static final int DISTANCE_MAX = 3;
  /** A shorter word is a part of too many others. */
  private static final int PART_LENGTH_MIN = 4;

  private Spelling() {}

  /**
   * The candidate with the fewest differences, if they are few; otherwise the shortest one that contains the word.
   * Case, dashes and underscores are ignored.
   */
  public static Optional<String> nearest(String word, Collection<String> candidates) {
    var typed = normalize(word);
    int allowed = Math.clamp(typed.length() / 3, 1, DISTANCE_MAX);
    return candidates.stream().sorted().filter(each -> distance(typed, normalize(each)) <= allowed)
        .min(Comparator.comparingInt(each -> distance(typed, normalize(each))))
        .or(() -> candidates.stream().sorted()
            .filter(each -> typed.length() >= PART_LENGTH_MIN && normalize(each).contains(typed))
            .min(Comparator.comparingInt(String::length)));
  }

  private static String normalize(String word) {
    return word.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
  }

  /** The number of characters that are missing, added, replaced, or swapped with their neighbour. */
  public static int distance(String one, String other) {
    var beforeLast = new int[other.length() + 1];
    var last = new int[other.length() + 1];
    for (int j = 0; j <= other.length(); j++) {
      last[j] = j;
    }
    for (int i = 1; i <= one.length(); i++) {
      var row = new int[other.length() + 1];
      row[0] = i;
      for (int j = 1; j <= other.length(); j++) {
        int replaced = last[j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
        row[j] = Math.min(replaced, 1 + Math.min(last[j], row[j - 1]));
        if (i > 1 && j > 1 && one.charAt(i - 1) == other.charAt(j - 2) && one.charAt(i - 2) == other.charAt(j - 1)) {
          row[j] = Math.min(row[j], beforeLast[j - 2] + 1);
        }
      }
      beforeLast = last;
      last = row;
    }
    return last[other.length()];
  }
}
