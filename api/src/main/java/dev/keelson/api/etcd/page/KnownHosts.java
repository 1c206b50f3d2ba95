package dev.keelson.api.etcd.page;

import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import java.util.function.Predicate;

/**
 * Rejects requests whose Host header is not a name of this server. Otherwise, a web page could resolve its own host
 * name to this server's address and read its data (CVE-2018-5702). With TLS the certificate prevents that.
 */
final class KnownHosts implements HttpHandler {
  private static final int MISDIRECTED = 421;

  private final Predicate<String> names;
  private final HttpHandler inner;

  /** {@code names} tests host names without a port. */
  KnownHosts(Predicate<String> names, HttpHandler inner) {
    this.names = names;
    this.inner = inner;
  }

  @Override
  public void handle(HttpCall call) {
    String name = name(call.header("Host").orElse(""));
    if (call.scheme().equals("https") || names.test(name)) {
      inner.handle(call);
    } else {
      TextResponses.error(call, MISDIRECTED, """

          etcd received your request, but the Host header was unrecognized.

          To fix this, choose one of the following options:
          - Enable TLS, then any HTTPS request will be allowed.
          - Add the hostname you want to use to the whitelist in settings.
            - e.g. etcd --host-whitelist "%s"

          This requirement has been added to help prevent "DNS Rebinding" attacks (CVE-2018-5702).
          """.formatted(name));
    }
  }

  /** Removes the port, if there is one, and with it the brackets of an IPv6 address. */
  static String name(String host) {
    int colon = host.lastIndexOf(':');
    boolean hasPort = colon >= 0 && colon > host.lastIndexOf(']')
        && (host.indexOf(':') == colon || host.startsWith("["));
    return hasPort ? host.substring(0, colon).replace("[", "").replace("]", "") : host;
  }
}
