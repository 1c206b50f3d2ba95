package dev.keelson.agent.volume.replica;

import dev.keelson.base.Sha256;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.HexFormat;
import javax.crypto.KeyAgreement;

/**
 * The X25519 key pair of one copy, in hex. Two copies derive their shared secret from it, so that no secret is in the
 * API, and a copy that was replaced cannot connect.
 */
record ReplicaKey(String publicKey, String privateKey) {
  private static final String ALGORITHM = "X25519";
  private static final HexFormat HEX = HexFormat.of();
  /** DRBD takes up to 63 characters. */
  private static final int SECRET_CHARS = 60;

  static ReplicaKey generate() throws IOException {
    try {
      var pair = KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair();
      return new ReplicaKey(
          HEX.formatHex(pair.getPublic().getEncoded()), HEX.formatHex(pair.getPrivate().getEncoded()));
    } catch (GeneralSecurityException failed) {
      throw new IOException("failed to create a key: " + failed, failed);
    }
  }

  String sharedSecret(String peerKey) throws IOException {
    try {
      var keys = KeyFactory.getInstance(ALGORITHM);
      var agreement = KeyAgreement.getInstance(ALGORITHM);
      agreement.init(keys.generatePrivate(new PKCS8EncodedKeySpec(HEX.parseHex(privateKey))));
      agreement.doPhase(keys.generatePublic(new X509EncodedKeySpec(HEX.parseHex(peerKey))), true);
      return Sha256.hex(agreement.generateSecret()).substring(0, SECRET_CHARS);
    } catch (GeneralSecurityException failed) {
      throw new IOException("the key of this copy or of the other is invalid: " + failed, failed);
    }
  }

  @Override
  public String toString() {
    return publicKey;
  }
}
