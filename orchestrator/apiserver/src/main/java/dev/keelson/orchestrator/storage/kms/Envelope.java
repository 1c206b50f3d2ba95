package dev.keelson.orchestrator.storage.kms;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import java.util.Optional;

/** A stored value of KMS v2, after its prefix: Kubernetes' message EncryptedObject. */
public final class Envelope {
  private static final int DATA = 1;
  private static final int KEY_ID = 2;
  private static final int ENCRYPTED_KEY = 3;
  private static final int ANNOTATIONS = 4;
  private static final int KEY_TYPE = 5;
  private static final long SEED = 1;

  private final Message message;

  private Envelope(Message message) {
    this.message = message;
  }

  /** Encodes an envelope for data whose key was derived from the seed. */
  public static byte[] encode(byte[] data, WrappedKey seed) {
    return Message.EMPTY.with(DATA, data).with(KEY_ID, seed.keyId()).with(ENCRYPTED_KEY, List.of(seed.ciphertext))
        .with(ANNOTATIONS, seed.annotations).with(KEY_TYPE, SEED).encode();
  }

  /** Empty if the bytes are not a valid envelope. */
  public static Optional<Envelope> parse(byte[] bytes) {
    try {
      return Optional.of(new Envelope(Message.parse(bytes))).filter(envelope -> envelope.key().problem().isEmpty()
          && (envelope.hasSeed() || envelope.message.integer(KEY_TYPE) == 0));
    } catch (InvalidProtocolBufferException damaged) {
      return Optional.empty();
    }
  }

  public byte[] data() {
    return message.bytes(DATA).toByteArray();
  }

  public WrappedKey key() {
    return new WrappedKey(message.bytes(ENCRYPTED_KEY), message.text(KEY_ID), message.entries(ANNOTATIONS));
  }

  /** Whether {@link #key} is a seed. If not, it is the AES-GCM key itself, as Kubernetes wrote it before 1.29. */
  public boolean hasSeed() {
    return message.integer(KEY_TYPE) == SEED;
  }
}
