package dev.keelson.api.etcd.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.store.auth.AuthState;
import dev.keelson.store.auth.User;
import dev.keelson.store.model.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SessionsTest {
  private static final User ANN = new User("ann", "", List.of(), 2);
  private static final User BOB = new User("bob", "", List.of(), 3);
  private static final AuthState STATE =
      new AuthState(true, 3, Bytes.EMPTY, new TreeMap<>(Map.of("ann", ANN, "bob", BOB)), new TreeMap<>());

  private final AtomicLong nanos = new AtomicLong();
  private final Sessions sessions = new Sessions(nanos::get);

  @Test
  void a_session_expires() {
    String id = sessions.open(ANN, "key");
    nanos.set(Sessions.LIFETIME.toNanos() - 1);
    assertEquals(Optional.of("ann"), sessions.user(id, "key"::equals, STATE));
    nanos.incrementAndGet();
    assertEquals(Optional.empty(), sessions.user(id, "key"::equals, STATE));
  }

  @Test
  void too_many_logins_end_only_the_oldest_session_of_the_same_user() {
    String bob = sessions.open(BOB, "key");
    var ann = Stream.generate(() -> sessions.open(ANN, "key")).limit(Sessions.PER_USER_MAX + 1).toList();
    assertEquals(Optional.empty(), sessions.user(ann.get(0), "key"::equals, STATE));
    assertEquals(Optional.of("ann"), sessions.user(ann.get(1), "key"::equals, STATE));
    assertEquals(Optional.of("bob"), sessions.user(bob, "key"::equals, STATE));
  }
}
