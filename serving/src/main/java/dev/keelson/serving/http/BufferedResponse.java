package dev.keelson.serving.http;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** A response that is ready to be sent. */
public final class BufferedResponse {
  private final int status;
  private final List<Header> headers;
  private final byte[] body;
  private final boolean hasContentLength;

  BufferedResponse(int status, List<Header> headers, byte[] body) {
    this(status, headers, body, true);
  }

  private BufferedResponse(int status, List<Header> headers, byte[] body, boolean hasContentLength) {
    this.status = status;
    this.headers = headers;
    this.body = body;
    this.hasContentLength = hasContentLength;
  }

  /** Creates a response that is sent without a Content-Length. */
  static BufferedResponse withoutContentLength(int status, List<Header> headers, byte[] body) {
    return new BufferedResponse(status, headers, body, false);
  }

  /** Creates an error response of the server itself, with the text of Go's server. */
  public static BufferedResponse refusal(int status, String text) {
    var body = (status + " " + text).getBytes(StandardCharsets.UTF_8);
    return new BufferedResponse(status, List.of(new Header("Content-Type", "text/plain; charset=utf-8")), body);
  }

  public int status() {
    return status;
  }

  /** Returns the headers, without Content-Length. */
  public List<Header> headers() {
    return headers;
  }

  public boolean sendsContentLength() {
    return hasContentLength;
  }

  /** Returns the body. Do not modify the array. */
  public byte[] body() {
    return body;
  }
}
