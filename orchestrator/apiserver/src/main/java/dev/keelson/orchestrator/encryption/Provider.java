package dev.keelson.orchestrator.encryption;

import dev.keelson.orchestrator.storage.Stored;
import java.util.Optional;

/** Encrypts and decrypts the part of stored values that follows their {@link Prefix}. Thread-safe. */
interface Provider {
  Prefix prefix();

  /** Ciphers with associated data bind the value to {@code key}, its key in the store. */
  byte[] encrypt(String key, byte[] plain);

  /** Returns the value in plain text; empty if it is damaged, or was encrypted with another key. */
  Optional<Stored> decrypt(Stored encrypted);
}
