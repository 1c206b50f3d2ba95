package dev.keelson.orchestrator.storage.kms;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;

/** A data encryption key or a seed for such keys, as the plugin has encrypted it. Usable as the key of a map. */
public final class WrappedKey {
  /** kube-apiserver's limits; it refuses to read an envelope beyond them. */
  private static final int CIPHERTEXT_BYTES_MAX = 1 << 10;
  private static final int KEY_ID_BYTES_MAX = 1 << 10;
  private static final int ANNOTATION_BYTES_MAX = 32 << 10;

  final ByteString ciphertext;
  final List<ByteString> annotations;
  private final String keyId;

  WrappedKey(ByteString ciphertext, String keyId, List<ByteString> annotations) {
    this.ciphertext = ciphertext;
    this.keyId = keyId;
    // Sorted for equals, because Go serializes a map in random order.
    this.annotations = annotations.stream().sorted(ByteString.unsignedLexicographicalComparator()).toList();
  }

  /** Returns the ID of the KMS key that encrypted this one. */
  public String keyId() {
    return keyId;
  }

  /** Returns the violated limit of the protocol, if any. */
  Optional<String> problem() {
    if (ciphertext.isEmpty() || ciphertext.size() > CIPHERTEXT_BYTES_MAX) {
      return Optional.of("the ciphertext must have 1 to " + CIPHERTEXT_BYTES_MAX + " bytes");
    }
    if (keyId.isEmpty() || keyId.getBytes(UTF_8).length > KEY_ID_BYTES_MAX) {
      return Optional.of("the key ID must have 1 to " + KEY_ID_BYTES_MAX + " bytes");
    }
    return Optional.empty();
  }

  /** Checks the annotations' size. Use it only for new keys: it also counts framing bytes. */
  Optional<String> annotationProblem() {
    return annotations.stream().mapToLong(ByteString::size).sum() > ANNOTATION_BYTES_MAX
        ? Optional.of("the annotations must not exceed " + ANNOTATION_BYTES_MAX + " bytes") : Optional.empty();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof WrappedKey key && ciphertext.equals(key.ciphertext) && keyId.equals(key.keyId)
        && annotations.equals(key.annotations);
  }

  @Override
  public int hashCode() {
    return ciphertext.hashCode();
  }
}
