package dev.keelson.api.etcd.auth;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PasswordsTest {
  private static final int CHEAPEST = 4;

  /** Clients of the v2 API send theirs with every request. */
  @Test
  void a_password_that_was_right_is_known_at_once_and_a_wrong_one_never() {
    try (var passwords = new Passwords(CHEAPEST)) {
      var hash = passwords.hash("right").join();
      assertTrue(passwords.matches("right", hash).join());
      assertSame(passwords.matches("right", hash), passwords.matches("right", hash), "hashed again");
      for (int attempt = 0; attempt < 2; attempt++) {
        assertFalse(passwords.matches("wrong", hash).join());
      }
      assertFalse(passwords.matches("right", passwords.hash("changed").join()).join());
    }
  }

  @Test
  void who_would_wait_for_minutes_is_refused_at_once() {
    try (var passwords = new Passwords(CHEAPEST)) {
      var hash = passwords.hash("right").join();
      var asked = IntStream.range(0, 10_000).mapToObj(_ -> passwords.matches("wrong", hash)).toList();
      assertTrue(asked.stream().anyMatch(CompletableFuture::isCompletedExceptionally));
      assertFalse(asked.getFirst().join());
    }
  }

  @Test
  void one_hash_is_not_proved_by_another_of_the_same_password() {
    var proven = new PasswordCache();
    proven.add(PasswordCache.cacheKey(new byte[] {1}, "hash"));
    assertTrue(proven.has(PasswordCache.cacheKey(new byte[] {1}, "hash")));
    assertFalse(proven.has(PasswordCache.cacheKey(new byte[] {1}, "Hash")));
    assertFalse(proven.has(PasswordCache.cacheKey(new byte[] {2}, "hash")));
  }
}
