package dev.keelson.orchestrator.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** 256 random bits that only a client keeps. Servers store only values that are derived from them. */
record Secret(String text) {
  private static final int BYTES = 32;
  private static final Pattern FORM = Pattern.compile("[\\w-]{43}");
  private static final String HMAC = "HmacSHA256";

  static Secret generate(SecureRandom random) {
    var bytes = new byte[BYTES];
    random.nextBytes(bytes);
    return new Secret(encode(bytes));
  }

  static Optional<Secret> parse(String text) {
    return Optional.of(text).filter(FORM.asMatchPredicate()).map(Secret::new);
  }

  /** Returns a value from which neither the secret nor the value for another purpose can be computed. */
  String derive(String purpose) {
    return encode(mac(purpose));
  }

  /** Call it at most once per secret, because the nonce is fixed. */
  byte[] encrypt(byte[] plain) {
    return cipher(Cipher.ENCRYPT_MODE, plain).orElseThrow();
  }

  /** Empty if the bytes were changed, or encrypted with another secret. */
  Optional<byte[]> decrypt(byte[] encrypted) {
    return cipher(Cipher.DECRYPT_MODE, encrypted);
  }

  private Optional<byte[]> cipher(int mode, byte[] input) {
    try {
      var cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(mode, new SecretKeySpec(mac("encryption"), "AES"), new GCMParameterSpec(128, new byte[12]));
      return Optional.of(cipher.doFinal(input));
    } catch (AEADBadTagException _) {
      return Optional.empty();
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException("the Java runtime does not support AES-GCM", missing);
    }
  }

  private byte[] mac(String purpose) {
    try {
      var mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(text.getBytes(UTF_8), HMAC));
      return mac.doFinal(purpose.getBytes(UTF_8));
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException("the Java runtime does not support " + HMAC, missing);
    }
  }

  static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  @Override
  public String toString() {
    return "a secret";
  }
}
