package dev.keelson.orchestrator.session;

import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.user.Names;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The value of a session cookie or a ticket, which identifies and decrypts a stored login.
 *
 * @param owner a digest of the user's name, or of a service account's namespace; it groups keys in the store, so that
 *     they can be counted
 */
record Handle(String owner, Secret secret) {
  private static final int OWNER_BYTES = 12;

  static Handle generate(String user, SecureRandom random) {
    // A tenant can create any number of service accounts.
    var owner = Names.ServiceAccount.of(user).map(account -> Names.SERVICE_ACCOUNTS + ":" + account.namespace())
        .orElse(user);
    return new Handle(HexFormat.of().formatHex(Sha256.of(owner), 0, OWNER_BYTES),
        Secret.generate(random));
  }

  static Optional<Handle> parse(String text) {
    var parts = text.split("\\.", 2);
    return parts.length == 2 && parts[0].length() == 2 * OWNER_BYTES && parts[0].chars().allMatch(HexFormat::isHexDigit)
        ? Secret.parse(parts[1]).map(secret -> new Handle(parts[0], secret)) : Optional.empty();
  }

  String text() {
    return owner + "." + secret.text();
  }

  /** Returns the suffix of the key in the store. */
  String key() {
    return owner + "/" + secret.derive("key");
  }
}
