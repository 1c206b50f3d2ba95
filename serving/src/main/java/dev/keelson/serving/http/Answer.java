package dev.keelson.serving.http;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** A response that is ready to be sent. */
public final class Answer {
  private final int status;
  private final List<Header> headers;
  private final byte[] body;
  private final boolean counted;

  Answer(int status, List<Header> headers, byte[] body) {
    this(status, headers, body, true);
  }

  private Answer(int status, List<Header> headers, byte[] body, boolean counted) {
    this.status = status;
    this.headers = headers;
    this.body = body;
    this.counted = counted;
  }

  /** Creates a response that is sent without a Content-Length. */
  static Answer uncounted(int status, List<Header> headers, byte[] body) {
    return new Answer(status, headers, body, false);
  }

  /** Creates an error response of the server itself, with the text of Go's server. */
  public static Answer refusal(int status, String text) {
    var body = (status + " " + text).getBytes(StandardCharsets.UTF_8);
    return new Answer(status, List.of(new Header("Content-Type", "text/plain; charset=utf-8")), body);
  }

  public int status() {
    return status;
  }

  /** Returns the headers, without Content-Length. */
  public List<Header> headers() {
    return headers;
  }

  public boolean isCounted() {
    return counted;
  }

  /** Returns the body. Do not modify the array. */
  public byte[] body() {
    return body;
  }
}
