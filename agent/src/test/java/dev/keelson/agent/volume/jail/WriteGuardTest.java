package dev.keelson.agent.volume.jail;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class WriteGuardTest {
  private final CountDownLatch stopped = new CountDownLatch(1);

  @Test
  void a_failed_sync_fails_a_copy_that_succeeds(@TempDir Path disk) {
    var failed = assertThrows(IOException.class,
        () -> WriteGuard.during(disk.resolve("absent"), disk, stopped::countDown, () -> {
          stopped.await();
          return 0;
        }));
    assertTrue(failed.toString().contains("check the disk"), failed::toString);
  }

  /** /proc has no free space. */
  @Test
  void a_full_disk_is_reported_instead_of_the_stop(@TempDir Path destination) {
    var failed = assertThrows(IOException.class,
        () -> WriteGuard.during(destination, Path.of("/proc"), stopped::countDown, () -> {
          stopped.await();
          throw new InterruptedException();
        }));
    assertTrue(failed.toString().endsWith("free some space and try again"), failed::toString);
  }
}
