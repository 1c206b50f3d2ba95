package dev.keelson.orchestrator.encryption;

import dev.keelson.orchestrator.storage.Stored;
import java.util.Optional;

/** The provider {@code identity}, which stores values in plain text. */
final class IdentityProvider implements Provider {
  @Override
  public Prefix prefix() {
    return Prefix.PLAIN;
  }

  @Override
  public byte[] encrypt(String key, byte[] plain) {
    return plain;
  }

  @Override
  public Optional<Stored> decrypt(Stored encrypted) {
    return Optional.of(encrypted);
  }
}
