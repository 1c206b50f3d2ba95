package dev.keelson.orchestrator.authn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ProxyHeadersTest {
  private static final ProxyHeaders OTHERS =
      new ProxyHeaders(List.of("gate"), List.of("X-Person"), List.of("X-Id"), List.of("X-Team"),
          List.of("X-About-"));

  @Test
  void clients_cannot_say_who_they_are_whatever_the_headers_are_called() {
    for (var name : List.of("x-person", "X-TEAM", "x-about-scopes", "X-Remote-User", "x-remote-uid")) {
      assertTrue(OTHERS.isIdentityHeader(name), name);
    }
    assertFalse(OTHERS.isIdentityHeader("x-personal"));
    assertTrue(OTHERS.isIdentityHeader("x-id"));
    assertFalse(ProxyHeaders.DEFAULT.isIdentityHeader("x-person"));
  }

  @Test
  void one_more_proxy_is_believed_unless_all_are() {
    assertEquals(List.of("gate", "front-proxy-client"), OTHERS.withProxy("front-proxy-client").proxies());
    assertEquals(OTHERS, OTHERS.withProxy("gate"));
    var any = new ProxyHeaders(List.of(), OTHERS.users(), OTHERS.uids(), OTHERS.groups(), OTHERS.extraPrefixes());
    assertEquals(any, any.withProxy("gate"));
  }
}
