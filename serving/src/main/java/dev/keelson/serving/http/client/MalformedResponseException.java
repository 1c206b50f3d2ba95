package dev.keelson.serving.http.client;

import java.io.IOException;

/** The server did not respond with valid HTTP/1. The message omits its bytes, which not every user may see. */
public final class MalformedResponseException extends IOException {
  private final String line;

  MalformedResponseException(String line) {
    super("malformed HTTP response");
    this.line = line;
  }

  public String line() {
    return line;
  }
}
