package dev.keelson.etcdctl.go;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Locale;

/** Translates Java's connection exceptions into the messages of Go's {@code net.Dial}. */
public final class DialError {
  private DialError() {}

  public static String text(String host, int port, IOException failure) {
    var address = "dial tcp " + (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port + ": ";
    return switch (failure) {
      case UnknownHostException _ -> "dial tcp: lookup " + host + ": no such host";
      case SocketTimeoutException _ -> address + "i/o timeout";
      case NoRouteToHostException _ -> address + "connect: no route to host";
      case ConnectException refused -> address + "connect: " + lower(refused);
      default -> port == 0 ? "dial tcp: " + failure.getMessage() : address + lower(failure);
    };
  }

  /** Returns the message for a Unix socket. */
  public static String text(Path file, IOException failure) {
    return "dial unix " + file + ": " + (failure instanceof SocketTimeoutException
        ? "i/o timeout"
        : "connect: " + lower(failure));
  }

  private static String lower(IOException failure) {
    return String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
  }
}
