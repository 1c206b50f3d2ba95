package dev.keelson.orchestrator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.authn.Credential;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.lang.reflect.Proxy;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SessionsTest {
  private static final Credential TOKEN = Credential.ofToken("t");

  private final MemoryStore store = new MemoryStore(true);
  private volatile boolean isDown;
  private final ObjectStore failing = (ObjectStore) Proxy.newProxyInstance(getClass().getClassLoader(),
      new Class<?>[] {ObjectStore.class}, (_, method, arguments) -> {
        if (isDown) {
          throw Refusals.unavailable("no leader");
        }
        return method.invoke(store, arguments);
      });
  private final StoredLogins stored =
      new StoredLogins(failing, "sessions", Limits.SESSION_LIFETIME, InstantSource.system(), new SecureRandom());
  private final Sessions sessions = new Sessions(stored);

  @Test
  void during_an_outage_only_sessions_that_were_last_seen_valid_work() {
    var known = sessions.create("ada", TOKEN, "key");
    var ended = sessions.create("ada", TOKEN, "key");
    var unseen = sessions.create("ada", TOKEN, "key");
    assertTrue(sessions.find(known).isPresent() && sessions.find(ended).isPresent());
    sessions.end(ended);
    isDown = true;
    assertTrue(sessions.find(known).isPresent());
    assertFalse(sessions.find(ended).isPresent());
    assertThrows(Refusal.class, () -> sessions.find(unseen));
  }

  @Test
  void the_cluster_has_a_limit_of_sessions() {
    IntStream.range(1, Limits.TOTAL_MAX)
        .forEach(i -> store.put("/registry/keelson/console/sessions/" + i, new byte[0]));
    var _ = sessions.create("ada", TOKEN, "key");
    assertEquals(429, assertThrows(Refusal.class, () -> sessions.create("bob", TOKEN, "key")).code());
  }
}
