package dev.keelson.orchestrator.pki;

import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The keys that sign and verify service account tokens.
 *
 * @param verifying the public keys of all unexpired tokens, the signing key's first; more than one while keys are being
 *     replaced
 */
public record TokenKeys(PrivateKey signing, List<PublicKey> verifying) {
  public TokenKeys {
    verifying = List.copyOf(verifying);
  }

  /** Reads the file of a private key, which verifies as well. */
  public static TokenKeys read(Path file) throws IOException {
    return new TokenKeys(Keys.readPrivate(file), Keys.readPublic(file));
  }

  /** Reads the keys that the flags name; empty if they name none. */
  static Optional<TokenKeys> fromFlags(KeyFlags flags) throws IOException {
    var signingFile = flags.tokenSigningKeyFile();
    if (signingFile.isEmpty()) {
      return Optional.empty();
    }
    var verifying = new ArrayList<PublicKey>();
    for (var file : flags.tokenKeyFiles()) {
      verifying.addAll(Keys.readPublic(file));
    }
    try {
      return Optional.of(of(Keys.readPrivate(signingFile.get()), verifying));
    } catch (IllegalArgumentException mismatch) {
      throw new IOException("--service-account-signing-key-file=" + signingFile.get() + " and"
          + " --service-account-key-file=" + flags.tokenKeyFiles() + ": " + mismatch.getMessage(), mismatch);
    }
  }

  /**
   * The verifying keys may be in any order.
   *
   * @throws IllegalArgumentException if the signing key's public key is not among them, because its tokens could not be
   *     verified
   */
  static TokenKeys of(PrivateKey signing, List<PublicKey> verifying) {
    var own = verifying.stream().filter(key -> Keys.isPair(signing, key)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException(
            "no key in --service-account-key-file matches --service-account-signing-key-file"));
    var all = new ArrayList<PublicKey>();
    all.add(own);
    verifying.stream().filter(key -> !key.equals(own)).forEach(all::add);
    return new TokenKeys(signing, all);
  }
}
