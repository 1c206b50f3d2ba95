package dev.keelson.etcdctl.v3.client;

import dev.keelson.etcdctl.go.DialError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The address of a server.
 *
 * @param socketFile the path of a Unix socket, which replaces host and port
 */
public record Endpoint(String text, String host, int port, boolean secure, Optional<Path> socketFile) {
  /** An invalid port becomes 0: connecting to it fails, as in Go. */
  public static Endpoint of(String text) {
    var mark = text.indexOf("://");
    var address = mark < 0 ? text : text.substring(mark + 3);
    if (text.startsWith("unix://") || text.startsWith("unixs://")) {
      return new Endpoint(text, "localhost", 0, text.startsWith("unixs://"), Optional.of(Path.of(address)));
    }
    var path = address.indexOf('/');
    address = path < 0 ? address : address.substring(0, path);
    var colon = address.lastIndexOf(':');
    var host = colon < 0 ? address : address.substring(0, colon);
    var bare = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    return new Endpoint(text, bare, colon < 0 ? 0 : port(address.substring(colon + 1)), text.startsWith("https://"),
        Optional.empty());
  }

  /** Returns Go's message for a failure to connect. */
  String dialError(IOException unreachable) {
    return socketFile.map(file -> DialError.text(file, unreachable))
        .orElseGet(() -> DialError.text(host, port, unreachable));
  }

  private static int port(String text) {
    try {
      var port = Integer.parseInt(text);
      return port > 0 && port <= 0xffff ? port : 0;
    } catch (NumberFormatException unreadable) {
      return 0;
    }
  }

  /** Returns the host and port for the {@code :authority} header. */
  String authority() {
    if (socketFile.isPresent()) {
      return host;
    }
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }
}
