package dev.keelson.orchestrator.pki;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A JWS signature in compact form without its payload: RFC 7515, appendix F. */
public final class DetachedSignature {
  private static final String ALGORITHM = "HmacSHA256";
  private static final String EMPTY_PAYLOAD = "..";

  private DetachedSignature() {}

  /** The signature of {@code content} with {@code secret}, which readers know by its id. */
  public static String of(String content, String secretId, String secret) {
    var header = encode("{\"alg\":\"HS256\",\"kid\":\"" + secretId + "\"}");
    return header + EMPTY_PAYLOAD + sign(header, content, secret);
  }

  /** Whether {@code signature} was created for {@code content} with {@code secret}. */
  public static boolean isValid(String signature, String content, String secret) {
    int end = signature.indexOf(EMPTY_PAYLOAD);
    return end >= 0 && MessageDigest.isEqual(
        sign(signature.substring(0, end), content, secret).getBytes(StandardCharsets.US_ASCII),
        signature.substring(end + EMPTY_PAYLOAD.length()).getBytes(StandardCharsets.US_ASCII));
  }

  private static String sign(String header, String content, String secret) {
    try {
      var mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), ALGORITHM));
      return encode(mac.doFinal((header + "." + encode(content)).getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("the Java runtime does not support " + ALGORITHM, impossible);
    }
  }

  private static String encode(String text) {
    return encode(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
