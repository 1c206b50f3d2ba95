package dev.keelson.agent.volume.jail;

import dev.keelson.agent.linux.tool.Tools;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a long copy from filling the disk, and from piling up dirty pages that would delay the store's fsyncs. */
public final class WriteGuard {
  private static final Logger LOG = LoggerFactory.getLogger(WriteGuard.class);
  private static final long RESERVE_BYTES = 512L << 20;
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private WriteGuard() {}

  /** Syncs the destination every second until it is closed, and calls {@code onFull} once if it takes no more. */
  public static Closeable start(Path destination, Runnable onFull) {
    return start(destination, destination, onFull);
  }

  /** For a destination with a size limit of its own, which may fill up as long as {@code disk} has room. */
  public static Closeable start(Path destination, Path disk, Runnable onFull) {
    var closed = new CountDownLatch(1);
    Thread.ofPlatform().name("write guard").daemon().start(() -> {
      try {
        while (!closed.await(PERIOD.toMillis(), TimeUnit.MILLISECONDS)) {
          if (isFull(destination, disk) && closed.getCount() > 0) {
            onFull.run();
            return;
          }
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    });
    return closed::countDown;
  }

  private static boolean isFull(Path destination, Path disk) throws InterruptedException {
    try {
      if (Files.getFileStore(disk).getUsableSpace() < RESERVE_BYTES) {
        return true;
      }
      sync(destination);
    } catch (IOException failed) {
      // The kernel reports a failed write to only one sync, so the writer's own would succeed.
      if (Files.exists(destination)) {
        LOG.warn("Failed to sync {}; stopping the copy: {}", destination, failed.getMessage());
        return true;
      }
    }
    return false;
  }

  /** Throws unless so many bytes fit beside the reserve. */
  public static void requireRoom(Path destination, long bytes) throws IOException {
    if (Files.getFileStore(destination).getUsableSpace() - RESERVE_BYTES < bytes) {
      throw full(destination);
    }
  }

  public static IOException full(Path destination) {
    return new IOException("the disk of " + destination + " is too full, as " + (RESERVE_BYTES >> 20)
        + " MiB must remain free; free some space and try again");
  }

  /** Makes everything in the file system of the destination durable. */
  public static void sync(Path destination) throws IOException, InterruptedException {
    Tools.HERE.run("sync", "-f", destination.toString());
  }
}
