package dev.keelson.serving.http;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** The opening handshake of a {@link WebSocket} (RFC 6455, section 4.2). */
public final class Handshake {
  static final String KEY = "sec-websocket-key";
  private static final String VERSION = "13";
  private static final String SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

  private Handshake() {}

  static boolean isRequested(RequestHeaders headers) {
    return "websocket".equalsIgnoreCase(headers.first("upgrade")) && headers.first(KEY) != null
        && VERSION.equals(headers.first("sec-websocket-version"));
  }

  /** Returns the 101 response, with {@code extraHeaders} headers. */
  static BufferedResponse response(RequestHeaders headers, List<Header> extraHeaders) {
    return new BufferedResponse(101, headers(String.valueOf(headers.first(KEY)), extraHeaders), new byte[0]);
  }

  /** The headers that accept the request with this key, then {@code extraHeaders}. */
  static List<Header> headers(String key, List<Header> extraHeaders) {
    var all = new ArrayList<Header>();
    all.add(new Header("Upgrade", "websocket"));
    all.add(new Header("Connection", "Upgrade"));
    all.add(new Header("Sec-WebSocket-Accept", acceptValue(key)));
    all.addAll(extraHeaders);
    return all;
  }

  private static String acceptValue(String key) {
    try {
      var sum = MessageDigest.getInstance("SHA-1").digest((key + SUFFIX).getBytes(StandardCharsets.US_ASCII));
      return Base64.getEncoder().encodeToString(sum);
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("SHA-1 is not available in this Java runtime", missing);
    }
  }
}
