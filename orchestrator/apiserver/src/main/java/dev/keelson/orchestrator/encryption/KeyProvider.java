package dev.keelson.orchestrator.encryption;

import dev.keelson.orchestrator.pki.NaclSecretBox;
import dev.keelson.orchestrator.storage.Stored;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;

/** One key of the providers aescbc, aesgcm and secretbox. */
final class KeyProvider implements Provider {
  private final EncryptionConfig.Key key;
  private final byte[] secret;
  private final SecureRandom random;

  KeyProvider(EncryptionConfig.Key key, SecureRandom random) {
    this.key = key;
    this.secret = Base64.getDecoder().decode(key.secret());
    this.random = random;
  }

  @Override
  public Prefix prefix() {
    return Prefix.of(key);
  }

  @Override
  public byte[] encrypt(String storeKey, byte[] plain) {
    return switch (key.algorithm()) {
      case AESCBC -> Aes.CBC.encrypt(secret, storeKey, plain, random);
      case AESGCM -> Aes.GCM.encrypt(secret, storeKey, plain, random);
      case SECRETBOX -> new NaclSecretBox(secret).seal(plain, random);
    };
  }

  @Override
  public Optional<Stored> decrypt(Stored encrypted) {
    var plain = switch (key.algorithm()) {
      case AESCBC -> Aes.CBC.decrypt(secret, encrypted.key(), encrypted.value());
      case AESGCM -> Aes.GCM.decrypt(secret, encrypted.key(), encrypted.value());
      case SECRETBOX -> new NaclSecretBox(secret).open(encrypted.value());
    };
    return plain.map(value -> encrypted.with(value, false));
  }
}
