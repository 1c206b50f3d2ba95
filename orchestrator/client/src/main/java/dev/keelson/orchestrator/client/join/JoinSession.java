package dev.keelson.orchestrator.client.join;

import dev.keelson.orchestrator.pki.SealedBox;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/**
 * The keys for one request of a joining server and its response. Both sides derive them from the server token's key and
 * from a random value of each side, so a message that decrypts proves that its sender knows the key and is not a
 * replay.
 *
 * @param challenge chosen by the cluster's server, and accepted only once
 * @param nonce chosen by the joining server
 */
public record JoinSession(JoinToken token, String challenge, String nonce) {
  /** POST returns {@code challenge}. */
  public static final String CHALLENGE_PATH = "/keelson/v1/join/challenge";

  /** POST with {@code challenge}, {@code nonce} and {@code sealed} only checks the key, and returns {@code sealed}. */
  public static final String CHECK_PATH = "/keelson/v1/join/check";

  /** POST, in the same form, adds a learner and returns the cluster's keys. */
  public static final String MEMBER_PATH = "/keelson/v1/join/member";

  private static final int RANDOM_BYTES = 16;

  /** Generates a challenge or a nonce; {@code random} must be cryptographically secure. */
  public static String randomHex(RandomGenerator random) {
    var bytes = new byte[RANDOM_BYTES];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  public SealedBox request() {
    return box("request");
  }

  public SealedBox response() {
    return box("response");
  }

  private SealedBox box(String direction) {
    return new SealedBox(token.key().orElseThrow().getBytes(StandardCharsets.US_ASCII),
        String.join(" ", "keelson join v1", direction, token.id(), challenge, nonce));
  }
}
