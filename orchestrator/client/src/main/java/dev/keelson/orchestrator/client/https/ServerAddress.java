package dev.keelson.orchestrator.client.https;

import dev.keelson.base.CipherOrder;
import dev.keelson.base.GoDialer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * Chooses among the addresses of a server's host name. The JDK's HTTP client connects only to the first, so if that is
 * unreachable, another one replaces the name in the URLs. TLS still verifies the name. Thread-safe.
 */
public final class ServerAddress {
  private static final int HTTPS_PORT = 443;

  private final String url;
  private final Resolver resolver;
  private volatile String chosen;

  @FunctionalInterface
  interface Resolver {
    List<InetAddress> addresses(String host) throws UnknownHostException;
  }

  public ServerAddress(String url) {
    this(url, host -> List.of(InetAddress.getAllByName(host)));
  }

  ServerAddress(String url, Resolver resolver) {
    this.url = url;
    this.resolver = resolver;
    this.chosen = url;
  }

  /** The URL of a path on the server, for a {@link #client}. */
  public URI uri(String target) {
    return URI.create(chosen + target);
  }

  public HttpClient.Builder client(SSLContext tls) {
    var parameters = tls.getDefaultSSLParameters();
    parameters.setCipherSuites(CipherOrder.fastestFirst(Stream.of(parameters.getCipherSuites())));
    var name = hostName();
    if (name.isEmpty()) {
      return HttpClient.newBuilder().sslContext(tls).sslParameters(parameters);
    }
    parameters.setServerNames(List.of(name.get()));
    return HttpClient.newBuilder().sslContext(new FixedPeerContext(tls, name.get().getAsciiName()))
        .sslParameters(parameters);
  }

  /** Returns empty for an IP address, and for a malformed URL, which the first request reports. */
  private Optional<SNIHostName> hostName() {
    try {
      return Optional.ofNullable(URI.create(url).getHost()).filter(host -> !host.matches("[\\d.]+|\\[.*"))
          .map(host -> new SNIHostName(host.replaceFirst("\\.$", "")));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /**
   * Chooses the first address that accepts a TCP connection.
   *
   * @throws IOException if none does
   */
  public void choose(Duration timeout) throws IOException {
    var server = URI.create(url);
    int port = server.getPort() < 0 ? HTTPS_PORT : server.getPort();
    var addresses = resolver.addresses(server.getHost());
    try (var socket = GoDialer.connect(addresses, port, timeout)) {
      var address = socket.getInetAddress().getHostAddress();
      chosen = socket.getInetAddress().equals(addresses.getFirst()) ? url
          : "https://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + port + server.getRawPath();
    }
  }

  /** Chooses again after a failed request. Returns whether it was never sent, and an address is reachable now. */
  boolean recover(IOException failure, Duration timeout) {
    if (failure instanceof SSLException) {
      chosen = url; // the address may belong to another machine by now
    }
    if (!(failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException)) {
      return false;
    }
    try {
      if (chosen.equals(url) && (hostName().isEmpty() || resolver.addresses(URI.create(url).getHost()).size() == 1)) {
        return false;
      }
      choose(timeout);
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
