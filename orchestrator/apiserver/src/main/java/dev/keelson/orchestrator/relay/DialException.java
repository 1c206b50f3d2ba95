package dev.keelson.orchestrator.relay;

import dev.keelson.serving.http.tls.TlsFailure;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Locale;
import javax.net.ssl.SSLException;

/** A connection to a backend failed. The message is the one of Go's dialer, because clients and tests match on it. */
public final class DialException extends IOException {
  private static final long serialVersionUID = 1;

  DialException(Backend backend, IOException cause) {
    super(text(backend, cause), cause);
  }

  private static String text(Backend backend, IOException cause) {
    var dial = "dial tcp " + backend.authority() + ": ";
    return switch (cause) {
      case UnknownHostException _ -> "dial tcp: lookup " + backend.host() + ": no such host";
      case SSLException refused -> TlsFailure.text(refused);
      case SocketTimeoutException _ -> dial + "i/o timeout";
      case NoRouteToHostException _ -> dial + "connect: no route to host";
      case ConnectException refused -> dial + "connect: "
          + String.valueOf(refused.getMessage()).toLowerCase(Locale.ROOT);
      default -> dial + cause.getMessage();
    };
  }
}
