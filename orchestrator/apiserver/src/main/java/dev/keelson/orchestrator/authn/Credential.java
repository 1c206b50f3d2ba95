package dev.keelson.orchestrator.authn;

import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.serving.http.HttpCall;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * What a client has presented, in a form that {@link Authentication#verify} can check again later.
 *
 * @param token may be empty
 * @param chain may be empty; the client has proved to have the key of the first certificate
 */
public record Credential(String token, List<X509Certificate> chain) {
  public Credential {
    chain = List.copyOf(chain);
  }

  public static Credential ofToken(String token) {
    return new Credential(token, List.of());
  }

  /** Extracts the credentials of a request. A malformed token is left out. */
  public static Credential of(HttpCall call) {
    try {
      return new Credential(BearerToken.of(call).orElse(""), call.clientCertificates());
    } catch (BadCredentials _) {
      return new Credential("", call.clientCertificates());
    }
  }

  public boolean isEmpty() {
    return token.isEmpty() && chain.isEmpty();
  }

  @Override
  public String toString() {
    return "a credential";
  }
}
