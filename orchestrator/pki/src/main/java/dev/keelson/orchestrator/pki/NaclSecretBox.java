package dev.keelson.orchestrator.pki;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import org.bouncycastle.crypto.engines.XSalsa20Engine;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

/** NaCl's secretbox: XSalsa20 and Poly1305. A box is the nonce, the tag and the ciphertext. Thread-safe. */
public final class NaclSecretBox {
  public static final int KEY_BYTES = 32;

  private static final int NONCE_BYTES = 24;
  private static final int TAG_BYTES = 16;
  private static final int HEAD_BYTES = NONCE_BYTES + TAG_BYTES;

  private final KeyParameter key;

  public NaclSecretBox(byte[] key) {
    this.key = new KeyParameter(key);
  }

  public byte[] seal(byte[] plain, SecureRandom random) {
    var nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    var box = Arrays.copyOf(nonce, HEAD_BYTES + plain.length);
    var stream = stream(box);
    var mac = mac(stream);
    stream.processBytes(plain, 0, plain.length, box, HEAD_BYTES);
    mac.update(box, HEAD_BYTES, plain.length);
    mac.doFinal(box, NONCE_BYTES);
    return box;
  }

  /** Returns empty if the box was changed, or sealed with another key. */
  public Optional<byte[]> open(byte[] box) {
    if (box.length < HEAD_BYTES) {
      return Optional.empty();
    }
    var plain = new byte[box.length - HEAD_BYTES];
    var stream = stream(box);
    var mac = mac(stream);
    var tag = new byte[TAG_BYTES];
    mac.update(box, HEAD_BYTES, plain.length);
    mac.doFinal(tag, 0);
    if (!MessageDigest.isEqual(tag, Arrays.copyOfRange(box, NONCE_BYTES, HEAD_BYTES))) {
      return Optional.empty();
    }
    stream.processBytes(box, HEAD_BYTES, plain.length, plain, 0);
    return Optional.of(plain);
  }

  private XSalsa20Engine stream(byte[] box) {
    var stream = new XSalsa20Engine();
    stream.init(true, new ParametersWithIV(key, box, 0, NONCE_BYTES));
    return stream;
  }

  /** The first bytes of the key stream are the key of the tag. */
  private static Poly1305 mac(XSalsa20Engine stream) {
    var macKey = new byte[KEY_BYTES];
    stream.processBytes(macKey, 0, KEY_BYTES, macKey, 0);
    var mac = new Poly1305();
    mac.init(new KeyParameter(macKey));
    return mac;
  }
}
