package dev.keelson.serving.http.tls;

import java.net.SocketAddress;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Creates the TLS engine for each new connection. Called on event loops. */
@FunctionalInterface
public interface TlsEngines {
  SSLEngine engine();

  /** A client's handshake has failed. Anybody can cause that, so by default it is not logged. */
  default void handshakeFailed(@Nullable SocketAddress from, Throwable cause) {}
}
