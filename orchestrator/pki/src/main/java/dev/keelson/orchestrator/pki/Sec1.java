package dev.keelson.orchestrator.pki;

import java.nio.ByteBuffer;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * ECDSA keys on P-256 in OpenSSL's older format (SEC 1, RFC 5915). They all have the same length, so everything around
 * the numbers is constant. That avoids loading BouncyCastle at every start.
 */
final class Sec1 {
  private static final int NUMBER_BYTES = 32;
  private static final int POINT_BYTES = 1 + 2 * NUMBER_BYTES;

  /** The DER bytes before the private number: a sequence with version 1. */
  private static final byte[] HEAD = HexFormat.of().parseHex("30770201010420");

  /** The DER bytes between the private number and the public point, which name the curve. */
  private static final byte[] CURVE = HexFormat.of().parseHex("a00a06082a8648ce3d030107a144034200");

  private static final int BYTES = HEAD.length + NUMBER_BYTES + CURVE.length + POINT_BYTES;

  /** The prefix that turns a SEC 1 key into a PKCS #8 key. */
  private static final byte[] PKCS8_HEAD =
      HexFormat.of().parseHex("308193020100301306072a8648ce3d020106082a8648ce3d0301070479");

  private Sec1() {}

  static byte[] of(ECPrivateKey key, ECPublicKey publicKey) {
    var number = key.getS().toByteArray(); // with a sign, and without leading zeros
    var padded = new byte[NUMBER_BYTES];
    int length = Math.min(number.length, NUMBER_BYTES);
    System.arraycopy(number, number.length - length, padded, NUMBER_BYTES - length, length);
    var info = publicKey.getEncoded(); // ends with the point
    return ByteBuffer.allocate(BYTES).put(HEAD).put(padded).put(CURVE)
        .put(info, info.length - POINT_BYTES, POINT_BYTES).array();
  }

  /** Converts a key to PKCS #8; empty if it uses another curve, or lacks its public half. */
  static Optional<byte[]> pkcs8(byte[] key) {
    int curve = HEAD.length + NUMBER_BYTES;
    boolean known = key.length == BYTES && Arrays.mismatch(key, HEAD) == HEAD.length
        && Arrays.equals(key, curve, curve + CURVE.length, CURVE, 0, CURVE.length);
    return known
        ? Optional.of(ByteBuffer.allocate(PKCS8_HEAD.length + BYTES).put(PKCS8_HEAD).put(key).array())
        : Optional.empty();
  }
}
