package dev.keelson.orchestrator.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LinkRewriterTest {
  private static final LinkRewriter LINKS = new LinkRewriter("/api/v1/nodes/n/proxy", "10.0.0.1:10250");

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      /logs/                        | /api/v1/nodes/n/proxy/logs/
      https://10.0.0.1:10250/a?b=c  | /api/v1/nodes/n/proxy/a?b=c
      https://10.0.0.1:10250        | /api/v1/nodes/n/proxy/
      http://elsewhere/a            | http://elsewhere/a
      //elsewhere/a                 | //elsewhere/a
      beside.html                   | beside.html
      #top                          | #top
      /api/v1/nodes/n/proxy/logs/   | /api/v1/nodes/n/proxy/logs/
      """)
  void links_to_the_pages_own_server_lead_through_the_proxy(String link, String led) {
    assertEquals(led, LINKS.rewrite(link));
  }

  @Test
  void a_page_keeps_all_but_its_links() {
    assertEquals("<pre>href=\"/x\" <a class=x href=\"/api/v1/nodes/n/proxy/a$1\">/a</a><img src='b.png'></pre>",
        LINKS.rewriteHtml("<pre>href=\"/x\" <a class=x href=\"/a$1\">/a</a><img src='b.png'></pre>"));
  }

  @Test
  void links_need_no_quotes() {
    assertEquals("<a href=/api/v1/nodes/n/proxy/x class=y><img src=/api/v1/nodes/n/proxy/i><a href=b>",
        LINKS.rewriteHtml("<a href=/x class=y><img src=/i><a href=b>"));
  }
}
