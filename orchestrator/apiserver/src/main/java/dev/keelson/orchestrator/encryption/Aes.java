package dev.keelson.orchestrator.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.orchestrator.registry.ProtobufValues;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** The modes of AES as Kubernetes stores them: a random nonce or IV, then the ciphertext. */
enum Aes {
  /** Does not detect changes, and ignores the store's key. */
  CBC("AES/CBC/PKCS5Padding", 16),
  /** Authenticates the store's key too, so that a value cannot be moved to another object. */
  GCM("AES/GCM/NoPadding", 12);

  private static final int BLOCK_BYTES = 16;

  private final String transformation;
  private final int nonceBytes;

  Aes(String transformation, int nonceBytes) {
    this.transformation = transformation;
    this.nonceBytes = nonceBytes;
  }

  byte[] encrypt(byte[] secret, String key, byte[] plain, SecureRandom random) {
    var nonce = new byte[nonceBytes];
    random.nextBytes(nonce);
    try {
      return Prefix.concat(nonce, cipher(Cipher.ENCRYPT_MODE, secret, key, nonce).doFinal(plain));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("the Java runtime does not support " + transformation, impossible);
    }
  }

  Optional<byte[]> decrypt(byte[] secret, String key, byte[] value) {
    if (value.length < nonceBytes + BLOCK_BYTES) {
      return Optional.empty();
    }
    try {
      var cipher = cipher(Cipher.DECRYPT_MODE, secret, key, Arrays.copyOf(value, nonceBytes));
      return Optional.of(cipher.doFinal(value, nonceBytes, value.length - nonceBytes))
          .filter(plain -> this == GCM || isObject(plain));
    } catch (BadPaddingException | IllegalBlockSizeException | InvalidKeyException foreign) {
      return Optional.empty();
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("the Java runtime does not support " + transformation, impossible);
    }
  }

  /** Whether the plain text starts like an object. Needed because with a wrong key, 1 in 256 has valid padding. */
  private static boolean isObject(byte[] plain) {
    return ProtobufValues.isProtobuf(plain) || (plain.length > 2 && plain[0] == '{' && plain[1] == '"');
  }

  private Cipher cipher(int mode, byte[] secret, String key, byte[] nonce) throws GeneralSecurityException {
    var cipher = Cipher.getInstance(transformation);
    AlgorithmParameterSpec parameters =
        this == GCM ? new GCMParameterSpec(BLOCK_BYTES * Byte.SIZE, nonce) : new IvParameterSpec(nonce);
    cipher.init(mode, new SecretKeySpec(secret, "AES"), parameters);
    if (this == GCM) {
      cipher.updateAAD(key.getBytes(UTF_8));
    }
    return cipher;
  }
}
