package dev.keelson.etcdctl.v3.client;

import dev.keelson.base.GoDialer;
import dev.keelson.discovery.NameCache;
import dev.keelson.etcdctl.http2.Connection;
import dev.keelson.etcdctl.unix.UnixSocket;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;

/** Opens HTTP/2 connections over TCP or Unix sockets, with TLS if configured. */
final class Dialer {
  private static final String HTTP2 = "h2";

  private final Security security;

  Dialer(Security security) {
    this.security = security;
  }

  Connection dial(Endpoint endpoint, Duration timeout) throws IOException {
    int millis = (int) Math.max(1, timeout.toMillis());
    var file = endpoint.socketFile();
    var socket = file.isPresent() ? UnixSocket.connect(file.get()) : connect(endpoint, millis);
    try {
      socket.setSoTimeout(millis);
      return Connection.open(isSecure(endpoint)
          ? security.files().handshake(socket, endpoint.host(), endpoint.port(), HTTP2)
          : socket);
    } catch (IOException failed) {
      socket.close();
      throw failed;
    }
  }

  private static Socket connect(Endpoint endpoint, int millis) throws IOException {
    if (endpoint.port() == 0) {
      throw new IOException("address " + endpoint.text() + ": missing port in address");
    }
    if (endpoint.host().chars().anyMatch(Character::isLetter)) {
      NameCache.disable(); // skipped for IP addresses, because it reads a file, which is slow
    }
    return GoDialer.connect(endpoint.host(), endpoint.port(), Duration.ofMillis(millis));
  }

  boolean isSecure(Endpoint endpoint) {
    return endpoint.secure() || (security.defaultsToTls() && !endpoint.text().startsWith("http://"));
  }
}
