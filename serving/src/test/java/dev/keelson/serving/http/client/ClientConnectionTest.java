package dev.keelson.serving.http.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.serving.http.Header;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClientConnectionTest {
  private static InputStream bytes(String text) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String all(InputStream in) throws IOException {
    return new String(in.readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void chunks_are_put_together_and_what_follows_is_left() throws IOException {
    var wire = bytes("4\r\nWiki\r\nB;ext=1\r\npedia in ch\r\n0\r\n\r\nnext");
    assertEquals("Wikipedia in ch", all(new ChunkedInput(wire)));
    assertEquals("\r\nnext", all(wire));
  }

  @Test
  void a_truncated_body_is_an_error() {
    assertThrows(IOException.class, () -> all(new ChunkedInput(bytes("5\r\nab"))));
    assertThrows(IOException.class, () -> all(new ChunkedInput(bytes("xyz\r\nab"))));
    assertThrows(IOException.class, () -> all(new ChunkedInput(bytes("fffffffffffffffff\r\n"))));
    assertThrows(IOException.class, () -> all(new LimitedInput(bytes("ab"), 3)));
  }

  private static ClientConnection receiving(String response, OutputStream sent) {
    var in = bytes(response);
    return new ClientConnection(in, in, sent);
  }

  private static ClientRequest get(String target) {
    return new ClientRequest("GET", target, "h", List.of(), new byte[0]);
  }

  private static ResponseHead head(String response, Strictness parsing) throws IOException {
    try (var connection = receiving(response, OutputStream.nullOutputStream())) {
      return connection.send(get("/"), parsing);
    }
  }

  private static String failure(String response, Strictness parsing) {
    return String.valueOf(assertThrows(IOException.class, () -> head(response, parsing)).getMessage());
  }

  @Test
  void a_request_is_sent_with_its_host_headers_and_length() throws IOException {
    var sent = new ByteArrayOutputStream();
    var request = new ClientRequest("POST", "/a?b", "h:1", List.of(new Header("User", "Łukasz")), new byte[] {'x'});
    try (var connection = receiving("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nokmore", sent)) {
      assertEquals("ok", all(connection.body(connection.send(request, Strictness.STRICT))));
    }
    assertEquals("POST /a?b HTTP/1.1\r\nHost: h:1\r\nUser: Łukasz\r\nContent-Length: 1\r\n\r\nx",
        sent.toString(StandardCharsets.UTF_8));
  }

  @Test
  void line_breaks_and_spaces_in_a_request_head_are_rejected() {
    assertThrows(IllegalArgumentException.class, () -> get("/a b"));
    assertThrows(IllegalArgumentException.class, () -> get("/\r\nA:b"));
    assertThrows(IllegalArgumentException.class, () -> new ClientRequest("GET\n", "/", "h", List.of(), new byte[0]));
    assertThrows(IllegalArgumentException.class, () -> new ClientRequest("GET", "/", "h\n", List.of(), new byte[0]));
  }

  @Test
  void interim_responses_are_skipped() throws IOException {
    var response = String.join("\r\n",
        "HTTP/1.1 100 Continue", "", "HTTP/1.1 103 Early Hints", "Link: a", "", "HTTP/1.1 204 No Content", "", "");
    assertEquals(new ResponseHead(204, List.of()), head(response, Strictness.STRICT));
  }

  @Test
  void bytes_that_arrive_with_an_upgrade_are_kept() throws IOException {
    try (var connection = receiving("HTTP/1.1 101 Switching Protocols\r\n\r\nframe", OutputStream.nullOutputStream())) {
      assertTrue(connection.send(get("/"), Strictness.STRICT).isUpgrade());
      assertEquals("frame", all(connection.input()));
    }
  }

  @Test
  void only_strict_parsing_rejects_invalid_headers_and_statuses() throws IOException {
    for (var line : List.of("no colon", ": b", "a b: c", "a: b\rc")) {
      var response = "HTTP/1.1 200 OK\r\n" + line + "\r\nLocation: /a\r\n\r\n";
      assertEquals("malformed HTTP response", failure(response, Strictness.STRICT));
      assertEquals("[Location: /a]", head(response, Strictness.LENIENT).headers().toString());
    }
    assertEquals("malformed HTTP response", failure("HTTP/1.1 600\r\n\r\n", Strictness.STRICT));
    assertEquals(600, head("HTTP/1.1 600\r\n\r\n", Strictness.LENIENT).status());
  }

  @Test
  void a_response_head_is_limited() throws IOException {
    var ok = "HTTP/1.1 200 OK\r\n";
    assertEquals(200, head(ok + "a: b\r\n".repeat(200) + "\r\n", Strictness.STRICT).headers().size());
    assertEquals("malformed HTTP response", failure(ok + "a: b\r\n".repeat(201) + "\r\n", Strictness.STRICT));
    assertEquals("header line too long", failure(ok + "a".repeat(70_000), Strictness.STRICT));
    var exceeded = "net/http: server response headers exceeded 65536 bytes; aborted";
    assertEquals(exceeded, failure("a".repeat(70_000), Strictness.LENIENT));
    assertEquals(exceeded, failure("HTTP/1.1 100 Continue\r\n\r\n".repeat(4_000), Strictness.LENIENT));
  }

  @Test
  void a_truncated_head_is_an_error() {
    assertEquals("unexpected EOF", failure("HTTP/1.1 200 OK\r\na: b", Strictness.STRICT));
  }

  @Test
  void a_body_ends_at_its_content_length() throws IOException {
    assertEquals("ab", all(new LimitedInput(bytes("abc"), 2)));
    assertEquals("", all(new LimitedInput(bytes(""), 0)));
  }
}
