package dev.keelson.agent.pod.probe.wire;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The response of an HTTP server.
 *
 * @param location where it sends us instead; empty for nowhere
 * @param body the beginning of it
 */
public record HttpReply(int status, String location, String body) {
  private static final int BODY_MAX = 10 << 10;
  private static final int HEAD_MAX = 64 << 10;
  private static final int OK = 200;
  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3})(?: .*)?");

  /** Of a connection that is not used again. */
  static HttpReply read(InputStream from) throws IOException {
    var in = new BufferedInputStream(from);
    var head = new Head(in);
    int status;
    do {
      status = head.status();
      head.fields();
    } while (status < OK && status != 101);
    return new HttpReply(status, head.location, body(in, head.length));
  }

  /**
   * A server that is still writing when the connection is closed gets an error, so this reads what has certainly been
   * sent.
   */
  private static String body(InputStream in, long length) throws IOException {
    try {
      long there = length < 0 ? in.available() : length;
      return new String(in.readNBytes((int) Math.min(there, BODY_MAX)), StandardCharsets.UTF_8);
    } catch (SocketTimeoutException late) {
      throw new IOException(
          "context deadline exceeded (Client.Timeout or context cancellation while reading body)", late);
    }
  }

  /** Status line and fields, as they come. */
  private static final class Head {
    private final InputStream in;
    private int read;
    private String location = "";
    private long length = -1;

    Head(InputStream in) {
      this.in = in;
    }

    int status() throws IOException {
      var line = line();
      var status = STATUS.matcher(line);
      if (!status.matches()) {
        throw new IOException(
            "net/http: HTTP/1.x transport connection broken: malformed HTTP response \"" + line + "\"");
      }
      return Integer.parseInt(status.group(1));
    }

    void fields() throws IOException {
      for (var line = line(); !line.isEmpty(); line = line()) {
        int colon = line.indexOf(':');
        var value = line.substring(colon + 1).strip();
        switch (line.substring(0, Math.max(colon, 0)).toLowerCase(Locale.ROOT)) {
          case "location" -> location = value;
          case "content-length" -> length = value.matches("\\d{1,18}") ? Long.parseLong(value) : -1;
          default -> { }
        }
      }
    }

    private String line() throws IOException {
      var line = new ByteArrayOutputStream();
      for (int next = in.read(); next != '\n'; next = in.read()) {
        if (next < 0) {
          throw new EOFException("EOF");
        }
        if (++read > HEAD_MAX) {
          throw new IOException("net/http: server response headers exceeded " + HEAD_MAX + " bytes; aborted");
        }
        line.write(next);
      }
      return line.toString(StandardCharsets.ISO_8859_1).stripTrailing();
    }
  }
}
