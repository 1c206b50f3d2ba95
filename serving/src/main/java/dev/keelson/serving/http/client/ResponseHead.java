package dev.keelson.serving.http.client;

import dev.keelson.serving.http.Header;
import java.util.List;
import java.util.OptionalLong;

/** The status and headers of a response. */
public record ResponseHead(int status, List<Header> headers) {
  public ResponseHead {
    headers = List.copyOf(headers);
  }

  /** The value of the first header with this name; empty if there is none. */
  public String first(String name) {
    return headers.stream().filter(header -> header.name().equalsIgnoreCase(name)).map(Header::value)
        .findFirst().orElse("");
  }

  /** Returns the Content-Length; empty if it is missing or not a number. */
  public OptionalLong contentLength() {
    var length = first("content-length");
    return length.matches("\\d{1,18}") ? OptionalLong.of(Long.parseLong(length)) : OptionalLong.empty();
  }

  /** Whether the server has switched protocols. */
  public boolean isUpgrade() {
    return status == 101;
  }

  /** Whether another response follows (RFC 9110, 15.2). */
  boolean isInterim() {
    return status < 200 && !isUpgrade();
  }
}
