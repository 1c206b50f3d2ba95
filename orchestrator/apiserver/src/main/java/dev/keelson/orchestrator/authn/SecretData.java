package dev.keelson.orchestrator.authn;

import dev.keelson.orchestrator.types.core.v1.Secret;
import java.util.Base64;

/** Decodes the values of a Secret. */
final class SecretData {
  private SecretData() {}

  /** Returns a decoded value; empty if it is missing or not valid base64. */
  static byte[] of(Secret secret, String key) {
    try {
      return Base64.getDecoder().decode(secret.data().json().path(key).asText());
    } catch (IllegalArgumentException _) {
      return new byte[0];
    }
  }
}
