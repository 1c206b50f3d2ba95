package dev.keelson.orchestrator.pki;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;

/** Authenticated encryption: AES-256-GCM, with a key that HKDF-SHA256 derives from a secret. Thread-safe. */
public final class SealedBox {
  private static final int KEY_BYTES = 32;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;

  private final SecretKey key;

  /**
   * Derives the key.
   *
   * @param secret must be random: a password is too weak for HKDF
   * @param purpose what was sealed for one purpose cannot be opened for another
   */
  public SealedBox(byte[] secret, String purpose) {
    try {
      key = KDF.getInstance("HKDF-SHA256").deriveKey("AES", HKDFParameterSpec.ofExtract().addIKM(secret)
          .thenExpand(purpose.getBytes(StandardCharsets.UTF_8), KEY_BYTES));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("the Java runtime does not support HKDF", impossible);
    }
  }

  /** Returns nonce, ciphertext and tag in base64; {@code random} must be cryptographically secure. */
  public String seal(byte[] plain, RandomGenerator random) {
    var nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    var sealed = Arrays.copyOf(nonce, NONCE_BYTES + plain.length + TAG_BYTES);
    try {
      cipher(Cipher.ENCRYPT_MODE, sealed).doFinal(plain, 0, plain.length, sealed, NONCE_BYTES);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("the Java runtime does not support AES-GCM", impossible);
    }
    return Base64.getEncoder().encodeToString(sealed);
  }

  /** Returns empty if the text was changed, or sealed with another secret or for another purpose. */
  public Optional<byte[]> open(String text) {
    try {
      var sealed = Base64.getDecoder().decode(text);
      return sealed.length < NONCE_BYTES + TAG_BYTES ? Optional.empty()
          : Optional.of(cipher(Cipher.DECRYPT_MODE, sealed).doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES));
    } catch (AEADBadTagException | IllegalArgumentException foreign) {
      return Optional.empty();
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("the Java runtime does not support AES-GCM", impossible);
    }
  }

  private Cipher cipher(int mode, byte[] sealed) throws GeneralSecurityException {
    var cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, sealed, 0, NONCE_BYTES));
    return cipher;
  }
}
