package dev.keelson.serving.http.h1.syntax;

import java.util.Arrays;

/** Parses the head of a request in one pass. */
final class HeadReader {
  private static final int INITIAL_FIELDS = 8;
  private static final String VERSION = "http/1.";

  private final byte[] bytes;
  private final int end;
  private int at;

  /** {@code end} is the offset after the empty line that ends the head. */
  HeadReader(byte[] bytes, int from, int end) {
    this.bytes = bytes;
    this.at = from;
    this.end = end;
  }

  RequestHead read() throws BadRequest {
    int line = at;
    int lineEnd = endOfLine();
    int method = find((byte) ' ', line, lineEnd);
    int target = find((byte) ' ', method + 1, lineEnd);
    if (!Latin1.isToken(bytes, line, method) || target == lineEnd) {
      throw BadRequest.malformed();
    }
    if (target - method > RequestHead.TARGET_BYTES_MAX) {
      throw BadRequest.headTooLong();
    }
    boolean isHttp10 = parseIsHttp10(target + 1, lineEnd);
    var fields = fields();
    int hosts = fields.count("host");
    if (hosts > 1 || (hosts == 0 && !isHttp10)) { // RFC 9112, section 3.2
      throw hosts > 1 ? BadRequest.malformed() : BadRequest.malformed("missing required Host header");
    }
    return new RequestHead(Latin1.text(bytes, line, method), Latin1.text(bytes, method + 1, target), isHttp10, fields);
  }

  private boolean parseIsHttp10(int from, int to) throws BadRequest {
    if (to - from != VERSION.length() + 1 || bytes[to - 1] < '0' || bytes[to - 1] > '9') {
      throw BadRequest.malformed();
    }
    if (!Latin1.equalsIgnoreCase(bytes, from, to - 1, VERSION)) {
      throw new BadRequest(505, "HTTP Version Not Supported: unsupported protocol version");
    }
    return bytes[to - 1] == '0';
  }

  /** Parses the headers. Rejects obsolete line folding, as RFC 9112 allows. */
  private HeaderFields fields() throws BadRequest {
    var offsets = new int[4 * INITIAL_FIELDS];
    int used = 0;
    for (int from = at, to = endOfLine(); to > from; from = at, to = endOfLine()) {
      int colon = find((byte) ':', from, to);
      if (colon == to || Latin1.isBlank(bytes[from])) {
        throw BadRequest.malformed();
      }
      if (!Latin1.isToken(bytes, from, colon)) {
        throw BadRequest.malformed("invalid header name");
      }
      int value = colon + 1;
      while (value < to && Latin1.isBlank(bytes[value])) {
        value++;
      }
      int valueEnd = to;
      while (valueEnd > value && Latin1.isBlank(bytes[valueEnd - 1])) {
        valueEnd--;
      }
      if (!Latin1.isValue(bytes, value, valueEnd)) {
        throw BadRequest.malformed("invalid header value");
      }
      if (used == offsets.length) {
        offsets = Arrays.copyOf(offsets, 2 * used);
      }
      offsets[used++] = from;
      offsets[used++] = colon;
      offsets[used++] = value;
      offsets[used++] = valueEnd;
    }
    return new HeaderFields(bytes, offsets, used);
  }

  /** Returns the end of the current line without its terminator, and advances to the next line. */
  private int endOfLine() {
    int from = at;
    int lineFeed = find((byte) '\n', from, end);
    at = lineFeed + 1;
    return lineFeed > from && bytes[lineFeed - 1] == '\r' ? lineFeed - 1 : lineFeed;
  }

  /** Returns the offset of a byte, or {@code to} if it is not found. */
  private int find(byte octet, int from, int to) {
    int index = from;
    while (index < to && bytes[index] != octet) {
      index++;
    }
    return Math.min(index, to);
  }
}
