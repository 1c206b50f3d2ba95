package dev.keelson.agent.server.stream;

import dev.keelson.serving.http.Header;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A connection to the runtime's streaming server: one HTTP request, and after the protocol upgrade bytes in both
 * directions.
 */
final class RuntimeConnection implements AutoCloseable {
  private static final Duration CONNECT_MAX = Duration.ofSeconds(10);
  private static final int LINE_BYTES_MAX = 64 << 10;
  private static final int HEADERS_MAX = 100;
  private static final int ERROR_BYTES_MAX = 64 << 10;
  private static final int SWITCHING_PROTOCOLS = 101;

  private final URI place;
  private final Socket socket;
  private final InputStream in;
  private final OutputStream out;

  /** The head of an answer. */
  record Head(int status, List<Header> headers) {
    boolean isUpgrade() {
      return status == SWITCHING_PROTOCOLS;
    }

    String first(String name) {
      return headers.stream().filter(header -> header.name().equalsIgnoreCase(name)).map(Header::value)
          .findFirst().orElse("");
    }
  }

  private RuntimeConnection(URI place, Socket socket) throws IOException {
    this.place = place;
    this.socket = socket;
    this.in = new BufferedInputStream(socket.getInputStream());
    this.out = new RuntimeInput(socket);
  }

  static RuntimeConnection open(URI place) throws IOException {
    if (!"http".equals(place.getScheme())) {
      throw new IOException("the container runtime streams at " + place.getScheme() + "://" + place.getAuthority()
          + ", and only http is spoken here: switch its TLS streaming off");
    }
    var socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      socket.connect(new InetSocketAddress(place.getHost(), place.getPort()), (int) CONNECT_MAX.toMillis());
      return new RuntimeConnection(place, socket);
    } catch (IOException refused) {
      socket.close();
      throw new IOException("the container runtime's streaming server at " + place.getAuthority()
          + " does not answer: " + refused.getMessage(), refused);
    }
  }

  Head ask(String method, List<Header> headers) throws IOException {
    var query = place.getRawQuery();
    var request = new StringBuilder(method).append(' ').append(place.getRawPath())
        .append(query == null ? "" : "?" + query).append(" HTTP/1.1\r\nHost: ").append(place.getAuthority());
    headers.forEach(header -> request.append("\r\n").append(header));
    out.write(request.append("\r\n\r\n").toString().getBytes(StandardCharsets.UTF_8));
    return head();
  }

  private Head head() throws IOException {
    var status = line().split(" ", 3);
    if (status.length < 2 || !status[0].startsWith("HTTP/1.") || !status[1].matches("[1-5]\\d\\d")) {
      throw new IOException("the container runtime's streaming server does not speak HTTP");
    }
    var headers = new ArrayList<Header>();
    for (var line = line(); !line.isEmpty() && headers.size() < HEADERS_MAX; line = line()) {
      var parts = line.split(":", 2);
      headers.add(new Header(parts[0], parts.length == 2 ? parts[1].strip() : ""));
    }
    return new Head(Integer.parseInt(status[1]), headers);
  }

  /** Without its end. */
  private String line() throws IOException {
    var line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0 || line.size() == LINE_BYTES_MAX) {
        throw new IOException("the container runtime's streaming server broke off its answer");
      }
      line.write(next);
    }
    return line.toString(StandardCharsets.UTF_8).stripTrailing();
  }

  /** What it says instead of changing protocols: short, and counted. */
  byte[] error(Head head) throws IOException {
    var length = head.first("content-length");
    return in.readNBytes(length.matches("\\d{1,5}") ? Math.min(Integer.parseInt(length), ERROR_BYTES_MAX) : 0);
  }

  InputStream input() {
    return in;
  }

  OutputStream output() {
    return out;
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException gone) {
      // The connection is already lost.
    }
  }
}
