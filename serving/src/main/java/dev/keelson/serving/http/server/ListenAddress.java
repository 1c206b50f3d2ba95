package dev.keelson.serving.http.server;

import dev.keelson.serving.http.tls.TlsEngines;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;

/**
 * An address to listen on. If both TLS and plain text are allowed, the first bytes of a connection decide.
 *
 * @param address an {@link InetSocketAddress}, whose port 0 means any, or a {@link java.net.UnixDomainSocketAddress},
 *     whose file the server creates and removes
 * @param tls empty when only plain text is accepted
 * @param plain whether plain text is accepted
 */
public record ListenAddress(SocketAddress address, Optional<TlsEngines> tls, boolean plain) {
  public ListenAddress {
    if (tls.isEmpty() && !plain) {
      throw new IllegalArgumentException("neither TLS nor plain text is enabled for " + address);
    }
  }

  public static List<ListenAddress> plain(List<InetSocketAddress> addresses) {
    return addresses.stream().map(ListenAddress::plain).toList();
  }

  public static ListenAddress plain(SocketAddress address) {
    return new ListenAddress(address, Optional.empty(), true);
  }

  public static ListenAddress secure(SocketAddress address, TlsEngines tls) {
    return new ListenAddress(address, Optional.of(tls), false);
  }

  /** Merges two listeners on the same address, so that it accepts the protocols of both. */
  public ListenAddress and(ListenAddress other) {
    return new ListenAddress(address, tls.or(other::tls), plain || other.plain);
  }

  ListenAddress boundTo(SocketAddress actual) {
    return new ListenAddress(actual, tls, plain);
  }
}
