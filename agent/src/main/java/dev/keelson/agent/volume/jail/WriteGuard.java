package dev.keelson.agent.volume.jail;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Workers;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps a long copy from filling the disk, and from piling up dirty pages that would delay the store's fsyncs. The copy
 * runs on the caller's thread, and has its own worker "write guard".
 */
public final class WriteGuard {
  private static final long RESERVE_BYTES = 512L << 20;
  private static final Duration PERIOD = Duration.ofSeconds(1);

  /** Writes to the destination. */
  @FunctionalInterface
  public interface Copy<T> {
    T run() throws IOException, InterruptedException;
  }

  private WriteGuard() {}

  /**
   * Syncs the destination every second during a copy. If that fails or the disk is full, calls {@code stop} and throws,
   * even if the copy has just succeeded: the kernel reports a failed write to only one sync.
   *
   * @param disk must keep its reserve; a destination with a size limit of its own may fill up
   */
  public static <T> T during(Path destination, Path disk, Runnable stop, Copy<T> copy)
      throws IOException, InterruptedException {
    var failure = new CompletableFuture<Optional<Exception>>();
    var guard = Workers.SYSTEM.named("write guard").onPlatformThread().firstAfter(PERIOD).start(() -> {
      try {
        syncOrStop(destination, disk, stop).ifPresent(failed -> failure.complete(Optional.of(failed)));
      } catch (RuntimeException | Error broken) {
        failure.completeExceptionally(broken);
      }
      return failure.isDone() ? Next.done() : Next.after(PERIOD);
    });
    // A message ends the guard, because it waits for a running sync. An interrupt would lose that sync's error.
    Closeable finish = () -> guard.post(() -> {
      failure.complete(Optional.empty());
      guard.cancel();
    });
    T result;
    try (Closeable _ = finish) {
      result = copy.run();
    } catch (IOException | InterruptedException failed) {
      check(failure.join());
      throw failed;
    }
    check(failure.join());
    return result;
  }

  private static void check(Optional<Exception> failure) throws IOException {
    if (failure.isPresent()) {
      throw new IOException(failure.get().getMessage(), failure.get());
    }
  }

  private static Optional<Exception> syncOrStop(Path destination, Path disk, Runnable stop) {
    try {
      requireSpace(disk);
      sync(destination);
      return Optional.empty();
    } catch (IOException | InterruptedException failed) {
      stop.run();
      return Optional.of(failed);
    }
  }

  /** Throws unless the reserve is free. */
  public static void requireSpace(Path destination) throws IOException {
    if (Files.getFileStore(destination).getUsableSpace() < RESERVE_BYTES) {
      throw new IOException("the disk of " + destination + " is too full, as " + (RESERVE_BYTES >> 20)
          + " MiB must remain free; free some space and try again");
    }
  }

  /** Makes everything in the file system of the destination durable. */
  public static void sync(Path destination) throws IOException, InterruptedException {
    try {
      Tools.HOST.run("sync", "-f", destination.toString());
    } catch (ToolFailure failed) {
      throw new IOException("failed to write to the disk (" + failed.getMessage()
          + "); check the disk and the kernel's log, and try again", failed);
    }
  }
}
