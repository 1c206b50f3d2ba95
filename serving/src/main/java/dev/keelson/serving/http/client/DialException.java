package dev.keelson.serving.http.client;

import dev.keelson.base.Causes;
import dev.keelson.serving.http.tls.TlsFailure;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Locale;
import javax.net.ssl.SSLException;

/** A connection could not be opened. The message is the one of Go's dialer, because clients and tests match on it. */
public final class DialException extends IOException {
  public DialException(String host, int port, IOException cause) {
    super(text(host, port, cause), cause);
  }

  public boolean isTimeout() {
    return getCause() instanceof SocketTimeoutException;
  }

  private static String text(String host, int port, IOException cause) {
    var dial = "dial tcp " + Sockets.authority(host, port) + ": ";
    return switch (cause) {
      case UnknownHostException _ -> "dial tcp: lookup " + host + ": no such host";
      case SSLException refused -> TlsFailure.text(refused);
      case SocketTimeoutException _ -> dial + "i/o timeout";
      case SocketException failure -> dial + "connect: " + Causes.of(failure).toLowerCase(Locale.ROOT);
      default -> dial + Causes.of(cause);
    };
  }
}
