package dev.keelson.api.etcd.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How to connect to the client URLs of a cluster.
 *
 * @param keepAliveTime zero sends no pings
 * @param keepAliveWithoutCalls whether a connection without calls is pinged too
 */
public record RemoteSettings(
    List<URI> endpoints, Security security, Duration keepAliveTime, Duration keepAliveTimeout,
    boolean keepAliveWithoutCalls) {

  /**
   * TLS for {@code https} endpoints. A string is empty if it was not set.
   *
   * @param serverName the name to verify in server certificates instead of the endpoint's host
   */
  public record Security(String caFile, String certFile, String keyFile, boolean skipVerify, String serverName) {
    public boolean isGiven() {
      return !caFile.isEmpty() || !certFile.isEmpty() || skipVerify;
    }
  }

  public RemoteSettings {
    endpoints = List.copyOf(endpoints);
  }

  /** Parses URLs, or addresses without a scheme, which use TLS if {@code secure}. */
  public static List<URI> endpoints(String flag, List<String> texts, boolean secure) throws ConfigException {
    var urls = new ArrayList<URI>();
    for (String text : texts) {
      urls.add(url(text.contains("://") ? text : (secure ? "https://" : "http://") + text).orElseThrow(
          () -> new ConfigException("invalid endpoint \"" + text + "\" in --" + flag
              + ": expected HOST:PORT, http://HOST:PORT or https://HOST:PORT")));
    }
    if (urls.isEmpty()) {
      throw new ConfigException("--" + flag + " must name at least one endpoint");
    }
    return urls;
  }

  /** Returns empty unless it is {@code http://HOST:PORT} or {@code https://HOST:PORT}. */
  public static Optional<URI> url(String text) {
    try {
      return Optional.of(new URI(text)).filter(url -> text.matches("https?://[^/?#@]+/?")
          && url.getHost() != null && url.getPort() > 0 && url.getPort() <= Character.MAX_VALUE);
    } catch (URISyntaxException _) {
      return Optional.empty();
    }
  }
}
