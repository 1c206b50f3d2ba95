package dev.keelson.api.etcd.offline;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseLockTest {
  private static final Duration SHORT = Duration.ofMillis(60);

  @Test
  void a_database_that_somebody_has_open_is_not_replaced(@TempDir Path directory) throws IOException {
    var file = Files.createFile(directory.resolve("db"));
    try (var _ = DatabaseLock.acquire(file, SHORT)) { // as an etcd that runs
      var refused = assertThrows(IOException.class, () -> DatabaseRewrite.NO_CHANGES.inPlace(file, SHORT));
      assertTrue(String.valueOf(refused.getMessage()).contains("in use"), refused::toString);
    }
    DatabaseLock.acquire(file, SHORT).close();
  }

  @Test
  void the_lock_is_awaited_until_its_holder_releases_it(@TempDir Path directory) throws Exception {
    var file = Files.createFile(directory.resolve("db"));
    var waiter = new FutureTask<>(() -> DatabaseLock.acquire(file, Duration.ZERO));
    try (var _ = DatabaseLock.acquire(file, SHORT)) {
      Thread.ofPlatform().daemon().start(waiter);
      assertThrows(TimeoutException.class, () -> waiter.get(100, TimeUnit.MILLISECONDS));
    }
    waiter.get(30, TimeUnit.SECONDS).close();
  }
}
