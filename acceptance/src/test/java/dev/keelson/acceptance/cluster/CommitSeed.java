package dev.keelson.acceptance.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/** A seed that differs between commits, so that CI explores new cases while one commit always gets the same. */
public final class CommitSeed {
  private static final int DIGITS = 12;

  private CommitSeed() {}

  /** From the hash of the checked-out commit; random in a tree that is no git checkout. */
  public static long get() {
    try (var output = new ProcessBuilder("git", "rev-parse", "HEAD").start().getInputStream()) {
      var hash = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
      return hash.matches("\\p{XDigit}{40,}") ? HexFormat.fromHexDigitsToLong(hash, 0, DIGITS) : random();
    } catch (IOException noGit) {
      return random();
    }
  }

  private static long random() {
    return RandomGenerator.getDefault().nextLong(Long.MAX_VALUE);
  }
}
