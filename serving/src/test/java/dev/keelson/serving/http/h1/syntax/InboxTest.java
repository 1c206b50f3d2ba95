package dev.keelson.serving.http.h1.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Requests out of bytes, however these arrive. */
class InboxTest {
  private static final int HEAD_BYTES_MAX = 1_000;
  private static final int BODY_BYTES_MAX = 100;

  @Test
  void requests_are_the_same_wherever_the_bytes_are_cut() throws BadRequest {
    var sent = "\r\nPUT /a?b HTTP/1.1\r\nHost: h\r\nContent-Length:  3 \r\n\r\nxyz"
        + "GET /b HTTP/1.0\nx:\t\n\n"
        + "POST /c HTTP/1.1\r\nhost: h\r\nTransfer-Encoding: Chunked\r\n\r\n"
        + "4;a=b\r\nabcd\r\n0a\r\n0123456789\r\n0\r\nA: b\r\n\r\n";
    var whole = List.of("PUT /a?b false xyz", "GET /b true ", "POST /c false abcd0123456789");
    for (int cut = 0; cut <= sent.length(); cut++) {
      assertEquals(whole, requests(sent.substring(0, cut), sent.substring(cut)), "cut at " + cut);
    }
    assertEquals(whole, requests(sent.split("", -1)));
  }

  @Test
  void headers_are_found_in_letters_of_both_sizes_and_in_order() throws BadRequest {
    var fields = head("X-A: 1\r\nb_^: 2\r\nx-a:3\r\nConnection: Upgrade , CLOSE\r\n").fields();
    assertEquals(List.of("1", "3"), fields.all("x-A"));
    assertEquals("2", fields.first("B_^"));
    assertEquals(List.of(), fields.all("b_~")); // one bit from the other, and no letter
    assertEquals(List.of("b_^", "Connection", "Host", "X-A"), List.copyOf(fields.names()));
    assertTrue(fields.containsToken("connection", "close"));
  }

  @Test
  void what_is_no_head_is_refused() {
    assertRefused(400, "GET  / HTTP/1.1\r\n\r\n");
    assertRefused(400, "GET / HTTP/1.x\r\n\r\n");
    assertRefused(400, "GET /\r\n\r\n");
    assertRefused(400, "G(T / HTTP/1.1\r\n\r\n");
    assertRefused(505, "GET / HTTP/2.0\r\n\r\n");
    assertRefused(400, "GET / HTTP/1.1\r\n\r\n");
    for (var line : List.of("Host: again", "no colon", "A : b", "A: b\r\n c", "A: \u0001", ": b", "A b: c")) {
      assertRefused(400, "GET / HTTP/1.1\r\nHost: h\r\n" + line + "\r\n\r\n");
    }
    assertRefused(431, "GET / HTTP/1.1\r\nA: " + "x".repeat(HEAD_BYTES_MAX));
  }

  @Test
  void a_body_whose_end_cannot_be_known_is_refused() {
    for (var line : List.of("Content-Length: 3\r\nContent-Length: 4", "Content-Length: -3", "Content-Length: 3, 3",
        "Content-Length:", "Content-Length: 9999999999999999999")) {
      assertRefused(400, "PUT / HTTP/1.1\r\nHost: h\r\n" + line + "\r\n\r\nabcd");
    }
    assertRefused(501, "PUT / HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: gzip, chunked\r\n\r\n");
    var chunked = "PUT / HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n";
    assertRefused(400, chunked + "zz\r\n");
    assertRefused(400, chunked + "3\r\nabcd\r\n");
    assertRefused(400, chunked.replace("1.1", "1.0") + "0\r\n\r\n");
  }

  private static RequestHead head(String headers) throws BadRequest {
    var inbox = new InputBuffer(HEAD_BYTES_MAX);
    inbox.add(Unpooled.copiedBuffer("GET / HTTP/1.1\r\nHost: h\r\n" + headers + "\r\n", StandardCharsets.ISO_8859_1));
    var head = inbox.head();
    if (head == null) {
      throw new AssertionError("incomplete");
    }
    return head;
  }

  private static void assertRefused(int status, String sent) {
    assertEquals(status, assertThrows(BadRequest.class, () -> requests(sent), sent).status(), sent);
  }

  private static List<String> requests(String... pieces) throws BadRequest {
    var inbox = new InputBuffer(HEAD_BYTES_MAX);
    var requests = new ArrayList<String>();
    RequestHead head = null;
    RequestBody body = null;
    for (var piece : pieces) {
      inbox.add(Unpooled.copiedBuffer(piece, StandardCharsets.ISO_8859_1));
      while (head != null || (head = inbox.head()) != null) {
        body = body == null ? head.body(BODY_BYTES_MAX) : body;
        body.take(inbox);
        if (!body.isComplete()) {
          break;
        }
        requests.add(head.method() + " " + head.target() + " " + head.isHttp10() + " "
            + new String(body.bytes(), StandardCharsets.ISO_8859_1));
        head = null;
        body = null;
      }
    }
    return requests;
  }
}
