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
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import java.lang.reflect.Proxy;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SessionsTest {
  private static final Credential TOKEN = Credential.ofToken("t");

  private final MemoryStore store = new MemoryStore(true);
  private volatile boolean isDown;
  private volatile boolean hangs;
  private final Semaphore hanging = new Semaphore(0);
  private final CountDownLatch recovered = new CountDownLatch(1);
  private final ObjectStore failing = (ObjectStore) Proxy.newProxyInstance(getClass().getClassLoader(),
      new Class<?>[] {ObjectStore.class}, (_, method, arguments) -> {
        if (isDown) {
          throw Refusals.unavailable("no leader");
        }
        if (hangs) {
          hanging.release();
          recovered.await();
        }
        return method.invoke(store, arguments);
      });
  private final StoredLogins stored =
      new StoredLogins(failing, "sessions", Limits.SESSION_LIFETIME, InstantSource.system(), new SecureRandom());
  private final Sessions sessions = new Sessions(stored);

  private static User user(String name) {
    return new User(name, "", List.of(), Map.of());
  }

  @Test
  void during_an_outage_only_sessions_that_were_last_seen_valid_work() {
    var known = sessions.create(user("ada"), TOKEN, "key");
    var ended = sessions.create(user("ada"), TOKEN, "key");
    var unseen = sessions.create(user("ada"), TOKEN, "key");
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
    var _ = sessions.create(user("ada"), TOKEN, "key");
    assertEquals(429, assertThrows(Refusal.class, () -> sessions.create(user("bob"), TOKEN, "key")).code());
    assertTrue(sessions.find(sessions.create(user("root").withGroup(Names.MASTERS), TOKEN, "key")).isPresent());
  }

  @Test
  void the_service_accounts_of_a_namespace_count_as_one_user() {
    var neighbour = sessions.create(user("system:serviceaccount:other:a"), TOKEN, "key");
    var handles = IntStream.rangeClosed(0, Limits.PER_USER_MAX)
        .mapToObj(i -> sessions.create(user("system:serviceaccount:shop:a" + i), TOKEN, "key")).toList();
    assertEquals(handles.subList(1, handles.size()),
        handles.stream().filter(handle -> sessions.find(handle).isPresent()).toList());
    assertTrue(sessions.find(neighbour).isPresent());
  }

  @Test
  void a_store_that_hangs_gets_one_lookup_for_each_session_up_to_a_limit() throws Exception {
    var handles = IntStream.rangeClosed(0, Limits.KNOWN_LOOKUPS_MAX)
        .mapToObj(i -> sessions.create(user("u" + i), TOKEN, "key")).toList();
    handles.forEach(handle -> assertTrue(sessions.find(handle).isPresent()));
    hangs = true;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var requests = handles.stream().skip(1).flatMap(handle -> Stream.of(handle, handle))
          .map(handle -> threads.submit(() -> sessions.find(handle))).toList();
      for (var request : requests) {
        assertTrue(request.get().isPresent());
      }
      hanging.acquire(Limits.KNOWN_LOOKUPS_MAX);
      assertEquals(0, hanging.availablePermits());
      assertTrue(sessions.find(handles.getLast()).isPresent());
      assertEquals(429, assertThrows(Refusal.class, () -> sessions.find(handles.getFirst())).code());
    } finally {
      recovered.countDown();
    }
  }
}
