package dev.keelson.agent.linux;

import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Unmounts in a child process. umount(2) removes the mount from the table at once, but for a file system's last mount
 * it then waits for the data to be written. A process with a thread in that wait cannot even be killed.
 */
final class Umount {
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private Umount() {}

  /** Returns false if {@code umount} is missing or fails, as it does for a path with invalid encoding. */
  static boolean unmountLazily(Path target, Linux linux) throws IOException {
    long before = count(target, linux);
    Process process;
    try {
      // Lazy, without resolving the path and without the file system's helper: the last two would query the server.
      process = new ProcessBuilder("umount", "-l", "-c", "-i", "-n", target.toString())
          .redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start();
    } catch (IOException missing) {
      return false;
    }
    try {
      for (long i = 0; i < TIMEOUT.dividedBy(POLL); i++) {
        boolean exited = process.waitFor(POLL);
        boolean unmounted = count(target, linux) < before;
        if (exited || unmounted) {
          return unmounted;
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while unmounting " + target);
    }
    process.destroyForcibly();
    throw new IOException("cannot unmount " + target + ": no result after " + TIMEOUT.toSeconds() + " s");
  }

  private static long count(Path target, Linux linux) throws IOException {
    return linux.mounts().stream().map(Mount::target).filter(target::equals).count();
  }
}
