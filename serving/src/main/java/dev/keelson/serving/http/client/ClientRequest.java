package dev.keelson.serving.http.client;

import dev.keelson.serving.http.Header;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/** An HTTP/1.1 request. No part of its head can contain a line break, which could inject a header or a request. */
public final class ClientRequest {
  private static final Pattern WORD = Pattern.compile("[^\\x00-\\x20\\x7f]+");

  private final byte[] head;
  private final byte[] body;

  /**
   * @param target path and query, already percent-encoded
   * @param host the value of the {@code Host} header
   * @param body sent with a {@code Content-Length} header unless it is empty; not copied
   * @throws IllegalArgumentException if method, target or host contain a character that is not allowed there
   */
  public ClientRequest(String method, String target, String host, List<Header> headers, byte[] body) {
    if (!WORD.matcher(method).matches() || !WORD.matcher(target).matches()) {
      throw new IllegalArgumentException("the request's method and path must not contain spaces or control characters");
    }
    var text = new StringBuilder(method).append(' ').append(target).append(" HTTP/1.1\r\n");
    append(text, new Header("Host", host));
    headers.forEach(header -> append(text, header));
    if (body.length > 0) {
      append(text, new Header("Content-Length", Integer.toString(body.length)));
    }
    // UTF-8, as Go sends it: user names and the headers of probes may contain any character.
    this.head = text.append("\r\n").toString().getBytes(StandardCharsets.UTF_8);
    this.body = body;
  }

  private static void append(StringBuilder text, Header header) {
    text.append(header.name()).append(": ").append(header.value()).append("\r\n");
  }

  void writeTo(OutputStream out) throws IOException {
    out.write(head);
    if (body.length > 0) {
      out.write(body);
    }
    out.flush();
  }
}
