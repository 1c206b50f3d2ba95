package dev.keelson.api.etcd;

import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lowers the priority of JVM threads below that of the threads that serve clients. Linux only. */
final class ThreadPriority {
  private static final Logger LOG = LoggerFactory.getLogger(ThreadPriority.class);

  /** The thread's name as truncated by Linux. */
  private static final String OPTIMIZING_COMPILER = "C2 CompilerThre";

  /** The increase of the nice value. Competing with a busy thread, the compiler then gets a tenth of a core. */
  private static final int NICE_INCREMENT = 10;

  private static final Path THREADS = Path.of("/proc/self/task");

  private ThreadPriority() {}

  /**
   * Lowers the priority of the C2 compiler, which took a third of a busy member's CPU time in its first half minute.
   * With 100 clients, this raises such a member's put rate by half. Returns at once.
   */
  static void lowerCompiler() {
    Threads.startPlatform("priority", () -> lower(OPTIMIZING_COMPILER));
  }

  /** Lowers the priority of all threads of that name, relative to the process. Does nothing if that is not possible. */
  static void lower(String name) {
    if (!Files.isDirectory(THREADS)) {
      return;
    }
    try (var threads = Files.newDirectoryStream(THREADS)) {
      for (Path thread : threads) {
        if (name.equals(name(thread))) {
          Libc.lowerPriority(Integer.parseInt(thread.getFileName().toString()), NICE_INCREMENT);
        }
      }
    } catch (IOException unreadable) {
      LOG.debug("failed to adjust thread priorities: {}", unreadable.toString());
    }
  }

  /** Returns the thread's name, or an empty string if the thread has just exited. */
  private static String name(Path thread) {
    try {
      return Files.readString(thread.resolve("comm")).strip();
    } catch (IOException ended) {
      return "";
    }
  }
}
