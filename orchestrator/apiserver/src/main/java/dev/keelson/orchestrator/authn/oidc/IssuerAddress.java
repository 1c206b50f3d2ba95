package dev.keelson.orchestrator.authn.oidc;

import dev.keelson.base.GoQuote;
import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.value.Url;
import dev.keelson.orchestrator.webhook.HttpEndpoint;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.tls.KnownAuthorities;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The URLs and CAs of an OIDC issuer, and the HTTP requests to it.
 *
 * @param url the value of the claim {@code iss}
 * @param discoveryUrl the URL of the discovery document
 * @param authorities the trusted CAs; empty for the system's
 */
public record IssuerAddress(String url, String discoveryUrl, List<X509Certificate> authorities) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int REDIRECTS_MAX = 5;

  /** Creates an address with the standard discovery URL. */
  public static IssuerAddress of(String url, List<X509Certificate> authorities) {
    return new IssuerAddress(url, url.replaceFirst("/$", "") + "/.well-known/openid-configuration", authorities);
  }

  /** Validates the URL of an issuer or of its discovery document, and returns the problem. */
  public static Optional<String> problem(String url) {
    if (!url.startsWith("https://")) {
      return Optional.of("the URL must start with https://");
    }
    return url.matches("https://[^\\s/@?#]+(/[^\\s?#]*)?") ? Url.problems(url).stream().findFirst()
        : Optional.of("the URL must have a host, and no user name, password, query, fragment or space");
  }

  /** Returns the hash that identifies the issuer in metrics. */
  String hash() {
    return "sha256:" + Sha256.hex(url);
  }

  /** Fetches a document. Follows redirects only to https URLs, and without the token. */
  String fetch(String document, Optional<String> token) throws IOException {
    try {
      var tls = tls();
      var target = document;
      for (int i = 0; i <= REDIRECTS_MAX && target.startsWith("https://"); i++) {
        var response = new HttpEndpoint(target, tls, i == 0 ? token : Optional.empty()).get(TIMEOUT);
        if (response.isSuccess()) {
          return response.body();
        }
        if (response.status() / 100 != 3) {
          throw new IOException("the server responded with status " + response.status());
        }
        target = URI.create(target).resolve(response.head().first("location")).toString();
      }
      throw new IOException(target.startsWith("https://") ? "too many redirects" : "only https:// URLs are allowed");
    } catch (IOException | GeneralSecurityException | IllegalArgumentException failed) {
      throw new IOException("Get " + GoQuote.quote(document) + ": " + failed.getMessage(), failed);
    }
  }

  /** Sends a form to one of the issuer's endpoints. It follows no redirect, because the form contains secrets. */
  HttpEndpoint.Response post(String endpoint, String form, List<Header> headers) throws IOException {
    try {
      return new HttpEndpoint(endpoint, tls(), Optional.empty()).postForm(form, headers, TIMEOUT);
    } catch (IOException | GeneralSecurityException failed) {
      throw new IOException("Post " + GoQuote.quote(endpoint) + ": " + failed.getMessage(), failed);
    }
  }

  private SSLContext tls() throws IOException, GeneralSecurityException {
    var tls = SSLContext.getInstance("TLS");
    tls.init(null, new TrustManager[] {KnownAuthorities.orSystem(authorities)}, null);
    return tls;
  }
}
