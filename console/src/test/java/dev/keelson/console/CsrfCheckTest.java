package dev.keelson.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CsrfCheckTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true  | https | GET  | X-Keelson-Console: 1
      false | https | GET  | Sec-Fetch-Site: same-origin
      false | https | GET  | X-Keelson-Console: 1,Origin: https://a:2
      true  | https | POST | X-Keelson-Console: 1,Origin: https://a:1
      false | https | POST | X-Keelson-Console: 1
      false | https | POST | Origin: https://a:1
      false | https | POST | X-Keelson-Console: 1,Origin: http://a:1
      false | https | POST | X-Keelson-Console: 1,Origin: https://a:1,Sec-Fetch-Site: same-site
      true  | https | POST | X-Keelson-Console: 1,Origin: https://proxy,Sec-Fetch-Site: same-origin
      true  | http  | POST | X-Keelson-Console: 1,Origin: http://a:1
      true  | http  | POST | X-Keelson-Console: 1,Origin: https://a:1
      true  | https | GET  | Upgrade: websocket,Origin: https://a:1
      false | https | GET  | Upgrade: websocket,X-Keelson-Console: 1
      false | https | GET  | Upgrade: websocket,Origin: https://a:12
      false | https | GET  | Upgrade: websocket,Origin: null
      """)
  void only_the_consoles_page_passes(boolean passes, String scheme, String method, String headers) {
    var call = new Exchange(scheme, method, "/", headers.split(",", -1)).call;
    assertEquals(passes, CsrfCheck.problem(call).isEmpty());
  }
}
