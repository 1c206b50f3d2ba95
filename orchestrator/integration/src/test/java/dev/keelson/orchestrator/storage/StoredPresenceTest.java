package dev.keelson.orchestrator.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.registry.StoredServerRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoredPresenceTest {
  private static final String ADDRESS = "10.0.0.1";
  private static final Duration LIFE = Duration.ofMinutes(10);

  @Test
  void a_server_writes_its_key_only_at_its_start_and_when_it_is_gone(@TempDir Path directory) throws Exception {
    try (var started = StoreUnderTest.start(StoreUnderTest.Kind.IN_PROCESS, directory)) {
      var store = started.store();
      var presence = new StoredServerRegistry(store);
      presence.announce(ADDRESS, LIFE);
      long written = store.currentRevision();
      presence.announce(ADDRESS, LIFE);
      assertEquals(written, store.currentRevision());

      new StoredServerRegistry(store).announce(ADDRESS, LIFE);
      assertTrue(store.currentRevision() > written);

      new StoredServerRegistry(store).withdraw(ADDRESS);
      presence.announce(ADDRESS, LIFE);
      assertEquals(Set.of(ADDRESS), presence.liveAddresses());

      store.create("/lasting", new byte[1]);
      assertFalse(store.renew("/lasting"));
    }
  }
}
