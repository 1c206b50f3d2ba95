package dev.keelson.agent.runtime.containerd;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ShimReaperTest {
  @TempDir
  private Path directory;

  /** A shell that waits for input, with the words of a shim. */
  private static Process shim(String id, Path socket) throws IOException {
    return new ProcessBuilder("sh", "-c", "read line", "containerd-shim-runc-v2", "-namespace", "k8s.io", "-id", id,
        "-address", socket.toString()).start();
  }

  /** Whatever its age: nobody waits for a sandbox that was removed. */
  @Test
  void a_young_shim_ends_when_its_sandbox_was_removed() throws IOException, InterruptedException {
    var socket = directory.resolve("containerd.sock");
    var removed = shim("removed", socket);
    var made = shim("being made", socket);
    try {
      new ShimReaper(socket, Set::of, Instant::now).reap(Set.of("removed"));
      assertTrue(removed.waitFor(1, TimeUnit.MINUTES));
      assertTrue(made.isAlive());
    } finally {
      removed.destroy();
      made.destroy();
    }
  }

  @Test
  void only_shims_of_sandboxes_that_are_gone_end() throws IOException, InterruptedException {
    var socket = directory.resolve("containerd.sock");
    var old = shim("gone", socket);
    var used = shim("there", socket);
    var strange = shim("gone", directory.resolve("other.sock"));
    try {
      new ShimReaper(socket, () -> Set.of("there"), () -> Instant.parse("2999-01-01T00:00:00Z")).reap(Set.of());
      assertTrue(old.waitFor(1, TimeUnit.MINUTES));
      assertTrue(used.isAlive());
      assertTrue(strange.isAlive());
    } finally {
      old.destroy();
      used.destroy();
      strange.destroy();
    }
  }
}
