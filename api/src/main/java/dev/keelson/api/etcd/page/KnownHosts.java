package dev.keelson.api.etcd.page;

import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import java.util.Set;

/**
 * Rejects requests whose Host header is not a name of this server. Otherwise, a web page could resolve its own host
 * name to this server's address and read its data (CVE-2018-5702). With TLS the certificate prevents that.
 */
public final class KnownHosts implements HttpHandler {
  private static final int MISDIRECTED = 421;

  private final Set<String> names;
  private final HttpHandler inner;

  /** {@code names} without ports; none, or an asterisk, for all. */
  public KnownHosts(Set<String> names, HttpHandler inner) {
    this.names = Set.copyOf(names);
    this.inner = inner;
  }

  @Override
  public void handle(HttpCall call) {
    if (call.scheme().equals("https") || names.isEmpty() || names.contains("*") || names.contains(name(call))) {
      inner.handle(call);
    } else {
      Texts.error(call, MISDIRECTED, """

          etcd received your request, but the Host header was unrecognized.

          To fix this, choose one of the following options:
          - Enable TLS, then any HTTPS request will be allowed.
          - Add the hostname you want to use to the whitelist in settings.
            - e.g. etcd --host-whitelist "%s"

          This requirement has been added to help prevent "DNS Rebinding" attacks (CVE-2018-5702).
          """.formatted(name(call)));
    }
  }

  /** Without the port, and an IPv6 address without its brackets then. */
  private static String name(HttpCall call) {
    String host = call.header("Host").orElse("");
    int colon = host.lastIndexOf(':');
    boolean hasPort = colon >= 0 && colon > host.lastIndexOf(']')
        && (host.indexOf(':') == colon || host.startsWith("["));
    return hasPort ? host.substring(0, colon).replaceAll("^\\[|]$", "") : host;
  }
}
