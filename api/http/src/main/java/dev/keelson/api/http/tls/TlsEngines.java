package dev.keelson.api.http.tls;

import javax.net.ssl.SSLEngine;

/** Creates the TLS engine for each new connection. Called on event loops. */
@FunctionalInterface
public interface TlsEngines {
  SSLEngine engine();
}
