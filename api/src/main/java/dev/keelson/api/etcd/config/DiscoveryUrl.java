package dev.keelson.api.etcd.config;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;

/** The settings of v2 discovery. {@code url} is a v2 directory in another etcd, and also the cluster token. */
public record DiscoveryUrl(URI url, Proxy proxy) {
  private static final int HTTP_PORT = 80;

  static Optional<DiscoveryUrl> read(FlagValues values) throws ConfigException {
    if (values.text("discovery").isEmpty()) {
      return Optional.empty();
    }
    var _ = values.choice("discovery-fallback", List.of("exit", "proxy"));
    return Optional.of(new DiscoveryUrl(address("discovery", values.text("discovery"), values), proxy(values)));
  }

  private static Proxy proxy(FlagValues values) throws ConfigException {
    var text = values.text("discovery-proxy");
    if (text.isEmpty()) {
      return Proxy.NO_PROXY;
    }
    var proxy = address("discovery-proxy", text.contains("://") ? text : "http://" + text, values);
    if (proxy.getScheme().equals("https")) {
      throw values.invalidValue("discovery-proxy", "expected an http:// proxy URL");
    }
    return new Proxy(Proxy.Type.HTTP,
        InetSocketAddress.createUnresolved(proxy.getHost(), proxy.getPort() < 0 ? HTTP_PORT : proxy.getPort()));
  }

  private static URI address(String flag, String text, FlagValues values) throws ConfigException {
    try {
      var url = new URI(text);
      if (url.getHost() != null && (text.startsWith("http://") || text.startsWith("https://"))) {
        return url;
      }
    } catch (URISyntaxException unreadable) {
      // Reported below.
    }
    throw values.invalidValue(flag, "expected a URL, such as http://10.0.0.9:2379"
        + (flag.equals("discovery") ? "/v2/keys/discovery/TOKEN" : ""));
  }
}
