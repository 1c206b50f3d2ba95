package dev.keelson.serving.grpc;

import java.nio.charset.StandardCharsets;

/** Encodes {@code grpc-message}: printable ASCII stays, every other byte of UTF-8 becomes %XX. */
final class GrpcMessageEncoding {
  private static final char[] HEX = "0123456789ABCDEF".toCharArray();

  private GrpcMessageEncoding() {}

  static String encode(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    var out = new StringBuilder(bytes.length);
    for (byte b : bytes) {
      if (b >= ' ' && b <= '~' && b != '%') {
        out.append((char) b);
      } else {
        out.append('%').append(HEX[(b >> 4) & 15]).append(HEX[b & 15]);
      }
    }
    return out.toString();
  }
}
