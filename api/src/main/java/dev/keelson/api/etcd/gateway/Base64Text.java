package dev.keelson.api.etcd.gateway;

import com.google.protobuf.ByteString;
import java.util.Base64;

/** Decodes base64 in JSON: standard or URL alphabet, with or without padding. */
final class Base64Text {
  private Base64Text() {}

  static ByteString decode(String text) throws BadJson {
    boolean forUrls = text.indexOf('-') >= 0 || text.indexOf('_') >= 0;
    try {
      return ByteString.copyFrom((forUrls ? Base64.getUrlDecoder() : Base64.getDecoder()).decode(text));
    } catch (IllegalArgumentException _) {
      throw new BadJson("illegal base64 data at input byte " + firstInvalid(text));
    }
  }

  private static int firstInvalid(String text) {
    int at = 0;
    while (at < text.length() && isDigit(text.charAt(at))) {
      at++;
    }
    return at;
  }

  private static boolean isDigit(char next) {
    return (next >= 'A' && next <= 'Z') || (next >= 'a' && next <= 'z') || (next >= '0' && next <= '9')
        || "+/-_".indexOf(next) >= 0;
  }
}
