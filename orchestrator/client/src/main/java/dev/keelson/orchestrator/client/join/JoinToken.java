package dev.keelson.orchestrator.client.join;

import dev.keelson.base.Sha256;
import dev.keelson.base.TextFile;
import dev.keelson.base.Typography;
import dev.keelson.orchestrator.pki.SharedSecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * A node token, {@code ID.SECRET}, or a server token, {@code ID.SECRET.KEY}. The first two parts are a bootstrap token
 * of Kubernetes.
 *
 * @param id not secret
 * @param key authenticates and encrypts the join of a server, and is never sent; empty in a node token
 */
public record JoinToken(String id, String secret, Optional<String> key) {
  /** The file in a server's certificate directory that holds the server token. */
  public static final String SERVER_FILE = "server-token";

  /** A file in the same directory with a node token, which the server registers at start and then deletes. */
  public static final String INITIAL_NODE_FILE = "initial-node-token";

  private static final Pattern FORMAT =
      Pattern.compile("([a-z0-9]{6})\\.([a-z0-9]{16})(?:\\.([a-z0-9]{32}|[a-z0-9]{40}))?");
  private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz0123456789";
  private static final int ID_LENGTH = 6;
  private static final int SECRET_LENGTH = 16;
  private static final int KEY_LENGTH = 32;
  /** Earlier releases refuse this length. They would make such a token the cluster's permanent one. */
  private static final int EXPIRING_KEY_LENGTH = 40;

  public static Optional<JoinToken> parse(String text) {
    var parts = FORMAT.matcher(Typography.strip(text));
    return parts.matches()
        ? Optional.of(new JoinToken(parts.group(1), parts.group(2), Optional.ofNullable(parts.group(3))))
        : Optional.empty();
  }

  /** Generates a node token; {@code random} must be cryptographically secure. */
  public static JoinToken forNodes(RandomGenerator random) {
    return new JoinToken(randomString(random, ID_LENGTH), randomString(random, SECRET_LENGTH), Optional.empty());
  }

  /** Generates a server token; {@code random} must be cryptographically secure. */
  public static JoinToken forServers(RandomGenerator random) {
    return new JoinToken(
        randomString(random, ID_LENGTH), randomString(random, SECRET_LENGTH),
        Optional.of(randomString(random, KEY_LENGTH)));
  }

  /**
   * Returns an expiring server token with the id and secret of a node token. Its key is derived from this permanent
   * token's, so no server has to store it.
   */
  public JoinToken derive(JoinToken part) {
    var derived = Sha256.hex(String.join(" ", "keelson expiring token v1", key.orElseThrow(), part.id));
    return new JoinToken(part.id, part.secret, Optional.of(derived.substring(0, EXPIRING_KEY_LENGTH)));
  }

  /** Whether it is a server token from {@link #derive}, which opens no backups. */
  public boolean isDerived() {
    return key.filter(text -> text.length() == EXPIRING_KEY_LENGTH).isPresent();
  }

  private static String randomString(RandomGenerator random, int length) {
    var text = new StringBuilder();
    random.ints(length, 0, ALPHABET.length()).forEach(i -> text.append(ALPHABET.charAt(i)));
    return text.toString();
  }

  /**
   * Reads a file that holds one token.
   *
   * @return empty if the file does not exist
   * @throws IOException if it cannot be read or holds something else; the message names the file
   */
  public static Optional<JoinToken> read(Path file) throws IOException {
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    return Optional.of(parse(TextFile.read(file).text().strip()).orElseThrow(() -> new IOException(
        file + " does not contain a token: delete the file, and run \"keelson token\" for a new token")));
  }

  /** Writes the token atomically, with mode 600. */
  public void write(Path file) throws IOException {
    SharedSecretFile.write(file, text() + "\n");
  }

  public boolean isForServers() {
    return key.isPresent();
  }

  /** The bootstrap token, without the key of a server token. */
  public String bearer() {
    return id + "." + secret;
  }

  /** The whole token, including its secrets. */
  public String text() {
    return bearer() + key.map(part -> "." + part).orElse("");
  }

  @Override
  public String toString() {
    return id + ".*";
  }
}
