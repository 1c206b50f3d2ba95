package dev.keelson.orchestrator.operations.backup.file;

import dev.keelson.base.Causes;
import dev.keelson.base.TextFile;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.pki.SealedBox;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.text.Normalizer;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** The secret that encrypts a backup: a server token or a passphrase. Immutable. */
public final class BackupSecret {
  /** OWASP's recommendation for PBKDF2 with HMAC-SHA256. */
  private static final int ITERATIONS = 600_000;
  private static final int KEY_BITS = 256;
  private static final String PURPOSE = "keelson backup v1";

  private final String text;
  private final Optional<JoinToken> token;

  private BackupSecret(String text, Optional<JoinToken> token) {
    this.text = text;
    this.token = token;
  }

  public static BackupSecret ofToken(JoinToken token) {
    return new BackupSecret(token.text(), Optional.of(token));
  }

  /** Reads a server token. The file may also contain the value of {@code --join}, or the whole join command. */
  public static BackupSecret ofTokenFile(Path file) {
    var tokens = Stream.of(read(file).split("[\\s@=\"']+")).flatMap(word -> JoinToken.parse(word).stream()).toList();
    return ofToken(tokens.stream().filter(JoinToken::isForServers).findFirst().orElseThrow(() -> new UserError(
        file + (tokens.isEmpty() ? " does not contain a token" : " contains a node token")
            + ": give a file with the server token, as \"keelson token --as=server\" printed it")));
  }

  /** The passphrase is the file's only line, without the spaces around it. */
  public static BackupSecret ofPassphraseFile(Path file) {
    // Keyboards differ in how they compose an accented letter, and a pasted space may be a no-break space.
    var passphrase = Normalizer.normalize(read(file), Normalizer.Form.NFKC).strip();
    if (passphrase.lines().count() != 1) {
      throw new UserError(file + (passphrase.isEmpty() ? " is empty" : " has several lines")
          + ": write the passphrase into it, as one line");
    }
    return new BackupSecret(passphrase, Optional.empty());
  }

  private static String read(Path file) {
    try {
      return TextFile.read(file).text();
    } catch (IOException unreadable) {
      throw new UserError(Causes.of(unreadable), unreadable);
    }
  }

  /** Empty for a passphrase. */
  public Optional<JoinToken> token() {
    return token;
  }

  /** Returns the value for {@link Manifest#tokenId}. */
  public String tokenId() {
    return token.map(JoinToken::id).orElse("");
  }

  /** Returns the cipher for one backup's key. A token is random, so only a passphrase needs a slow derivation. */
  SealedBox keyCipher(String salt) {
    if (token.isPresent()) {
      return new SealedBox((text + salt).getBytes(StandardCharsets.UTF_8), PURPOSE);
    }
    try {
      var specification =
          new PBEKeySpec(text.toCharArray(), salt.getBytes(StandardCharsets.UTF_8), ITERATIONS, KEY_BITS);
      return new SealedBox(
          SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(specification).getEncoded(), PURPOSE);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("the Java runtime does not support PBKDF2", impossible);
    }
  }
}
