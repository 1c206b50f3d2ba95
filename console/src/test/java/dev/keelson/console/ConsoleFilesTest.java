package dev.keelson.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConsoleFilesTest {
  private static final String SCRIPT = "/ui/assets/main-A1.js";

  private final ConsoleFiles files = new ConsoleFiles("/dev/keelson/console/sample/");

  private Exchange send(String method, String target, String... headers) {
    var exchange = new Exchange("https", method, target, headers);
    files.serve(exchange.call);
    return exchange;
  }

  private static String body(Exchange exchange) {
    return new String(exchange.answer().body(), UTF_8);
  }

  @Test
  void every_page_is_the_index_with_a_strict_policy_and_a_new_nonce() {
    var page = send("GET", "/ui/nodes/a.js?tab=b");
    var nonce = body(page).strip().replaceFirst(".*content=\"(.*)\">", "$1");
    assertEquals("default-src 'none'; script-src 'self'; style-src 'self' 'nonce-" + nonce + "'; img-src 'self';"
        + " connect-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'",
        page.header("Content-Security-Policy"));
    assertEquals("no-store nosniff", page.header("Cache-Control") + " " + page.header("X-Content-Type-Options"));
    assertNotEquals(body(page), body(send("GET", "/ui/")));
  }

  @Test
  void an_asset_is_immutable_and_compressed_if_the_client_accepts_that() {
    var compressed = send("GET", SCRIPT, "Accept-Encoding: br, gzip;q=0.5");
    assertEquals("gzip", compressed.header("Content-Encoding"));
    assertEquals(0x1f, compressed.answer().body()[0]);
    assertEquals("public, max-age=31536000, immutable", compressed.header("Cache-Control"));
    assertEquals("text/javascript; charset=utf-8", compressed.header("Content-Type"));
    assertEquals("run()", body(send("GET", SCRIPT)));
    assertEquals("run()", body(send("GET", SCRIPT, "Accept-Encoding: gzip;q=0, br")));
  }

  @ParameterizedTest
  @CsvSource({"GET, /ui, 302", "POST, /ui/, 405", "GET, /ui/assets/old-B2.js, 404",
      "GET, /ui/assets/../assets/main-A1.js, 404", "GET, /ui/assets/%2e%2e%2findex.html, 404"})
  void other_responses_are_not_cached(String method, String target, int status) {
    var exchange = send(method, target);
    assertEquals(status, exchange.answer().status());
    assertEquals("no-store", exchange.header("Cache-Control"));
  }
}
