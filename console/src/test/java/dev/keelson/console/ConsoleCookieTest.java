package dev.keelson.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ConsoleCookieTest {
  private static final ConsoleCookie COOKIE = ConsoleCookie.session("store");
  private static final String BOTH = "keelson-console-store=plain; a=b; __Host-keelson-console-store=secure";

  @Test
  void https_ignores_the_cookie_that_plain_http_can_set() {
    assertEquals(Optional.of("secure"), COOKIE.read(new Exchange("https", "GET", "/", "Cookie: " + BOTH).call));
    assertEquals(Optional.of("plain"), COOKIE.read(new Exchange("http", "GET", "/", "Cookie: " + BOTH).call));
  }

  @Test
  void plain_http_gets_a_cookie_that_browsers_accept() {
    assertEquals("keelson-console-store=v; Path=/; Max-Age=60; HttpOnly; SameSite=Strict",
        COOKIE.set(new Exchange("http", "GET", "/").call, "v", Duration.ofMinutes(1)).value());
  }

  @Test
  void only_the_consoles_cookies_are_removed() {
    assertEquals(Optional.of("a=b"), ConsoleCookie.removeFrom(BOTH));
    assertEquals(Optional.of("a=b;c"), ConsoleCookie.removeFrom("a=b;c"));
    assertEquals(Optional.empty(), ConsoleCookie.removeFrom("__Host-keelson-console-login=x"));
  }
}
