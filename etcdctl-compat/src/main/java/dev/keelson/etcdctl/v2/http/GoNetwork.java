package dev.keelson.etcdctl.v2.http;

import java.io.IOException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;

/** Converts socket errors to the messages of Go's {@code net} package. */
final class GoNetwork {
  private GoNetwork() {}

  static String dialError(Endpoint endpoint, IOException failure) {
    return switch (failure) {
      case UnknownHostException _ -> "dial tcp: lookup " + endpoint.host() + ": no such host";
      case NoRouteToHostException _ -> dialPrefix(endpoint) + "no route to host";
      default -> dialPrefix(endpoint) + reason(failure);
    };
  }

  /** Returns the message for a failed handshake or a rejected client certificate. */
  static String tlsError(SSLException failure) {
    var text = String.valueOf(failure.getMessage());
    if (text.contains("unable to find valid certification path") || text.contains("Empty issuer")) {
      return "x509: certificate signed by unknown authority";
    }
    if (text.contains("bad_certificate") || text.contains("certificate_required")) {
      return "remote error: tls: bad certificate";
    }
    return "tls: " + text;
  }

  static String readError(Endpoint endpoint, IOException failure) {
    return "read tcp " + endpoint.authority() + ": read: " + reason(failure);
  }

  private static String dialPrefix(Endpoint endpoint) {
    if (endpoint.isSocketFile()) {
      return "dial unix " + endpoint.authority() + ": connect: ";
    }
    return "dial tcp " + endpoint.host() + ":" + endpoint.port() + ": connect: ";
  }

  /** Strips the details that Java may append in parentheses, and uses Go's wording. */
  private static String reason(IOException failure) {
    var text = String.valueOf(failure.getMessage());
    var parenthesis = text.indexOf(" (");
    var reason = parenthesis < 0 ? text : text.substring(0, parenthesis);
    return reason.startsWith("Connection reset") ? "connection reset by peer"
        : reason.equals("Connection refused") ? "connection refused"
        : reason.equals("Network is unreachable") ? "network is unreachable"
        : reason.equals("No such file or directory") ? "no such file or directory"
        : reason;
  }
}
