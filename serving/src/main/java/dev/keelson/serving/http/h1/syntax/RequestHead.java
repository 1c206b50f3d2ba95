package dev.keelson.serving.http.h1.syntax;

import org.jspecify.annotations.Nullable;

/** A request without its body. */
public record RequestHead(String method, String target, boolean isHttp10, HeaderFields fields) {
  /** URLs longer than this do not pass common proxies either. */
  static final int TARGET_BYTES_MAX = 16 << 10;

  private static final int LENGTH_DIGITS_MAX = 18;

  /** Whether the connection stays open after the response. */
  public boolean keepsAlive() {
    return !fields.containsToken("connection", "close")
        && (!isHttp10 || fields.containsToken("connection", "keep-alive"));
  }

  /** Whether the client waits for 100 Continue before it sends the body. */
  public boolean expectsContinue() {
    return !isHttp10 && fields.containsToken("expect", "100-continue");
  }

  /** Returns the size of the buffer that the head keeps alive. */
  public int heldBytes() {
    return fields.heldBytes();
  }

  public boolean isHead() {
    return method.equals("HEAD");
  }

  /** Returns a reader for the body, limited to {@code bytesMax}. Throws if the framing is invalid. */
  public RequestBody body(int bytesMax) throws BadRequest {
    int codings = fields.count("transfer-encoding");
    if (codings > 0 && isHttp10) {
      throw BadRequest.malformed(); // RFC 9112, section 6.1
    }
    if (codings > 1 || (codings == 1 && !"chunked".equalsIgnoreCase(fields.first("transfer-encoding")))) {
      throw new BadRequest(501, "Unsupported transfer encoding");
    }
    return codings == 1 ? RequestBody.chunked(bytesMax) : RequestBody.withLength(length(), bytesMax);
  }

  /** Returns the Content-Length. Repeated headers must agree (RFC 9110, section 8.6). */
  private long length() throws BadRequest {
    String first = fields.first("content-length");
    if (first == null) {
      return 0;
    }
    if (fields.count("content-length") > 1 && !fields.all("content-length").stream().allMatch(first::equals)) {
      throw BadRequest.malformed();
    }
    return number(first);
  }

  private static long number(@Nullable String digits) throws BadRequest {
    if (digits == null || digits.isEmpty() || digits.length() > LENGTH_DIGITS_MAX) {
      throw BadRequest.malformed();
    }
    long number = 0;
    for (int at = 0; at < digits.length(); at++) {
      int digit = digits.charAt(at) - '0';
      if (digit < 0 || digit > 9) {
        throw BadRequest.malformed();
      }
      number = 10 * number + digit;
    }
    return number;
  }
}
