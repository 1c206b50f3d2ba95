package dev.keelson.serving.http.client;

import dev.keelson.serving.http.Header;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses the head of one response, and leaves the stream at the first byte after it. */
final class ResponseReader {
  private static final int LINE_BYTES_MAX = 64 << 10;
  private static final int STRICT_HEADERS_MAX = 200;
  private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.\\d (\\d{3})(?: .*)?", Pattern.DOTALL);

  private final InputStream in;
  private final boolean strict;

  /** Interim responses count too, so that a server cannot send them forever. */
  private final int headBytesMax;
  private int headBytes;

  ResponseReader(InputStream in, Strictness parsing) {
    this.in = in;
    this.strict = parsing == Strictness.STRICT;
    this.headBytesMax = strict ? STRICT_HEADERS_MAX * LINE_BYTES_MAX : LINE_BYTES_MAX;
  }

  /** Skips interim responses. */
  ResponseHead read() throws IOException {
    ResponseHead head;
    do {
      head = new ResponseHead(status(), headers());
    } while (head.isInterim());
    return head;
  }

  private int status() throws IOException {
    var line = headLine();
    var matcher = STATUS_LINE.matcher(line);
    if (!matcher.matches()) {
      throw new MalformedResponseException(line);
    }
    int status = Integer.parseInt(matcher.group(1));
    if (strict && (status < 100 || status > 599)) {
      throw new MalformedResponseException(line);
    }
    return status;
  }

  private List<Header> headers() throws IOException {
    var headers = new ArrayList<Header>();
    for (var line = headLine(); !line.isEmpty(); line = headLine()) {
      var header = header(line);
      if (strict && (header.isEmpty() || headers.size() == STRICT_HEADERS_MAX)) {
        throw new MalformedResponseException(line);
      }
      header.ifPresent(headers::add);
    }
    return headers;
  }

  private static Optional<Header> header(String line) {
    int colon = line.indexOf(':');
    try {
      return colon < 0 ? Optional.empty()
          : Optional.of(new Header(line.substring(0, colon), line.substring(colon + 1).strip()));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private String headLine() throws IOException {
    int left = headBytesMax - headBytes;
    var line = left > LINE_BYTES_MAX ? rawLine(in) : rawLine(in, left).orElseThrow(
        () -> new IOException("net/http: server response headers exceeded " + headBytesMax + " bytes; aborted"));
    headBytes += line.length();
    return line.stripTrailing();
  }

  /** Reads a line and returns it without its terminator. */
  static String line(InputStream in) throws IOException {
    return rawLine(in).stripTrailing();
  }

  private static String rawLine(InputStream in) throws IOException {
    return rawLine(in, LINE_BYTES_MAX).orElseThrow(() -> new IOException("header line too long"));
  }

  /** Empty if the line is too long. Each byte becomes one character, so forwarded headers keep their bytes. */
  private static Optional<String> rawLine(InputStream in, int bytesMax) throws IOException {
    var line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("unexpected EOF");
      }
      if (line.size() == bytesMax) {
        return Optional.empty();
      }
      line.write(next);
    }
    return Optional.of(line.toString(StandardCharsets.ISO_8859_1));
  }
}
