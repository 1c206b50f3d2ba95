package dev.keelson.acceptance.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Chooses the value of {@code KEELSON_NETWORK} for this process. Two classes may start their nodes at once. */
final class NodeNetwork {
  private static final int FIRST = 28;
  private static final int LAST = 31;

  /** A lock on one byte of a file that all processes of the test run share. Its position is the network's number. */
  private static @Nullable FileLock reservation;

  private NodeNetwork() {}

  /** Stays reserved until the process ends. */
  static synchronized String reserved() {
    try {
      if (reservation == null) {
        reservation = reserve();
      }
      return "172." + reservation.position();
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot reserve a network", failed);
    }
  }

  private static FileLock reserve() throws IOException {
    var routes = routes();
    var file = FileChannel.open(Path.of("target", "networks.lock"), CREATE, WRITE);
    for (int second = FIRST; second <= LAST; second++) {
      var lock = routes.contains("172." + second + ".") ? null : file.tryLock(second, 1, false);
      if (lock != null) {
        return lock;
      }
    }
    file.close();
    throw new IllegalStateException("the networks 172." + FIRST + " to 172." + LAST + " are all in use:\n" + routes);
  }

  /** Containers of others may have a network, or a tunnel, or the nodes of another test run. */
  private static String routes() {
    try {
      return new String(new ProcessBuilder("ip", "-4", "route").start().getInputStream().readAllBytes(), UTF_8);
    } catch (IOException noTool) {
      return "";
    }
  }
}
