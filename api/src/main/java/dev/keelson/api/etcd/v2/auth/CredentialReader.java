package dev.keelson.api.etcd.v2.auth;

import dev.keelson.api.etcd.auth.Credentials;
import dev.keelson.serving.http.HttpCall;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;

/** Reads the credentials of a request. */
final class CredentialReader {
  private static final String BASIC = "basic ";
  private static final String BEARER = "bearer ";

  private CredentialReader() {}

  /** Returns a user with password, as v2 clients send them, or a token of the v3 API, or otherwise a certificate. */
  static Credentials of(HttpCall call) {
    var text = call.header("authorization").orElse("").strip();
    var scheme = text.toLowerCase(Locale.ROOT);
    if (scheme.startsWith(BASIC)) {
      return password(text.substring(BASIC.length()).strip());
    }
    if (!text.isEmpty()) {
      return new Credentials.Token(scheme.startsWith(BEARER) ? text.substring(BEARER.length()).strip() : text);
    }
    return call.clientCertificates().isEmpty()
        ? new Credentials.None()
        : new Credentials.Certificate(call.clientCertificates().getFirst());
  }

  private static Credentials password(String base64) {
    try {
      var pair = new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
      int colon = pair.indexOf(':');
      return colon < 0 ? new Credentials.None() : new Credentials.Password(pair.substring(0, colon),
          pair.substring(colon + 1));
    } catch (IllegalArgumentException _) {
      return new Credentials.None();
    }
  }
}
