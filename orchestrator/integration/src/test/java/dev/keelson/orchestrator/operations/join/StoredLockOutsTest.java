package dev.keelson.orchestrator.operations.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.authn.LockOuts;
import dev.keelson.orchestrator.client.join.LockOut;
import dev.keelson.orchestrator.operations.shared.StoredRecord;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoredLockOutsTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final String USER = "system:node:a";

  @TempDir
  private Path directory;

  private static StoredLockOuts on(ObjectStore store, Path certDir, LockOuts target, Instant now) {
    return new StoredLockOuts(store, certDir, target, true, InstantSource.fixed(now));
  }

  private LockOuts load(ObjectStore store) throws IOException {
    var loaded = new LockOuts();
    on(store, directory, loaded, NOW).load();
    return loaded;
  }

  private static StoredRecord<StoredLockOuts.Recorded> record(ObjectStore store) {
    return new StoredRecord<>(store, "lock-outs", StoredLockOuts.Recorded.class);
  }

  @Test
  void a_second_removal_locks_out_the_successor_although_the_clock_was_set_back() throws IOException {
    var store = new MemoryStore(true);
    var list = new LockOuts();
    on(store, directory, list, NOW).add("a", "first");
    var successor = list.successorUid(USER).orElseThrow();
    on(store, directory, list, NOW.minusSeconds(86_400)).add("a", "second");
    var latest = record(store).read().orElseThrow().entries().getFirst();
    assertFalse(latest.admits(successor) || latest.admits(""));
    assertTrue(new LockOut("a", "first", NOW.toEpochMilli()).admits(latest.successorUid()), "as after a restore");
    assertEquals(list.successorUid(USER), load(store).successorUid(USER));
    assertEquals(Optional.empty(), list.successorUid("system:node:b"));
  }

  @Test
  void a_removal_survives_the_restore_of_an_older_backup_but_stays_out_of_another_cluster() throws IOException {
    var store = new MemoryStore(true);
    var lockOuts = on(store, directory, new LockOuts(), NOW);
    lockOuts.add("earlier", "");
    var backup = record(store).read().orElseThrow();
    lockOuts.add("a", "uid");

    var _ = record(store).update(_ -> backup);
    var restored = load(store);
    assertTrue(restored.successorUid(USER).isPresent());
    assertTrue(restored.refusesToken("uid", NOW));
    assertFalse(restored.refusesToken("uid", NOW.plusSeconds(600)), "a successor has taken over the restored Node");

    var _ = record(store).update(_ -> new StoredLockOuts.Recorded("another", List.of()));
    assertEquals(Optional.empty(), load(store).successorUid(USER));
  }

  @Test
  void turning_the_protection_off_admits_removed_nodes() throws IOException {
    var store = new MemoryStore(true);
    on(store, directory, new LockOuts(), NOW).add("a", "uid");
    var list = new LockOuts();
    new StoredLockOuts(store, directory, list, false, InstantSource.fixed(NOW)).load();
    assertFalse(list.refusesToken("uid", NOW));
    assertTrue(list.successorUid(USER).isPresent(), "its successor must stay valid when it is turned on again");
  }
}
