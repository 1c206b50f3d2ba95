package dev.keelson.api.etcd.config;

import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses URLs of members, with etcd's checks. */
final class Urls {
  private static final Pattern IP = Pattern.compile("[0-9.]+|\\[[0-9a-fA-F:.%]+\\]");

  private Urls() {}

  /** Returns the URLs to publish, sorted as in etcd. */
  static List<String> advertised(FlagValues values, String name) throws ConfigException {
    List<String> urls = values.list(name);
    if (urls.isEmpty()) {
      throw values.invalidValue(name, "expected at least one URL");
    }
    for (String url : urls) {
      parse(values, name, url);
    }
    return urls.stream().sorted().toList();
  }

  /** Returns the TCP addresses to bind. A host must be an IP or localhost, since a name could mean any interface. */
  static List<TcpAddress> bindable(FlagValues values, String name, TlsSettings tls) throws ConfigException {
    List<TcpAddress> addresses = new ArrayList<>();
    for (String url : values.list(name)) {
      URI parsed = parse(values, name, url);
      if (isSocket(parsed)) {
        continue;
      }
      String host = parsed.getHost();
      if (!host.equals("localhost") && !IP.matcher(host).matches()) {
        throw values.invalidValue(name, "expected IP in URL for binding (" + url + ")");
      }
      addresses.add(new TcpAddress(new InetSocketAddress(host, parsed.getPort()), isSecure(parsed, url, tls), url));
    }
    return addresses;
  }

  static List<UnixSocket> sockets(FlagValues values, String name, TlsSettings tls) throws ConfigException {
    List<UnixSocket> addresses = new ArrayList<>();
    for (String url : values.list(name)) {
      URI parsed = parse(values, name, url);
      if (isSocket(parsed)) {
        addresses.add(new UnixSocket(Path.of(file(parsed)), isSecure(parsed, url, tls)));
      }
    }
    return addresses;
  }

  private static boolean isSecure(URI parsed, String url, TlsSettings tls) throws ConfigException {
    boolean secure = parsed.getScheme().equals("https") || parsed.getScheme().equals("unixs");
    if (secure && !tls.isGiven()) {
      throw new ConfigException("TLS key/cert (--%scert-file/--%skey-file) must be provided for %s url %s with HTTPS"
          .formatted(tls.prefix(), tls.prefix(), tls.prefix().isEmpty() ? "client" : "peer", url) + " scheme");
    }
    return secure;
  }

  private static boolean isSocket(URI url) {
    return url.getScheme().startsWith("unix");
  }

  /** As with etcd, the host is part of the path: unix://localhost:2379 is a file in the working directory. */
  private static String file(URI url) {
    return Stream.of(url.getAuthority(), url.getPath()).filter(Objects::nonNull).collect(Collectors.joining());
  }

  static URI parse(FlagValues values, String name, String url) throws ConfigException {
    URI parsed;
    try {
      parsed = new URI(url);
    } catch (URISyntaxException unreadable) {
      throw values.invalidValue(name, "expected a URL such as http://127.0.0.1:2379, got " + url);
    }
    switch (String.valueOf(parsed.getScheme())) {
      case "unix", "unixs" -> checkSocket(values, name, parsed);
      case "http", "https" -> checkAddress(values, name, parsed);
      default -> throw values.invalidValue(name, "URL scheme must be http, https, unix, or unixs: " + url);
    }
    return parsed;
  }

  private static void checkSocket(FlagValues values, String name, URI url) throws ConfigException {
    if (file(url).isEmpty()) {
      throw values.invalidValue(name, "expected a socket path such as unix:///run/etcd.sock, got " + url);
    }
  }

  private static void checkAddress(FlagValues values, String name, URI url) throws ConfigException {
    if (url.getHost() == null || url.getPort() < 0) {
      throw values.invalidValue(name, "URL address does not have the form \"host:port\": " + url);
    }
    if (!url.getPath().isEmpty()) {
      throw values.invalidValue(name, "URL must not contain a path: " + url);
    }
  }
}
