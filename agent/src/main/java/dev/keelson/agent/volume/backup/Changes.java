package dev.keelson.agent.volume.backup;

import dev.keelson.agent.linux.BootClock;
import dev.keelson.agent.linux.FileStatus;
import dev.keelson.agent.linux.FileTree;
import dev.keelson.agent.linux.OpenDirectory;
import dev.keelson.agent.linux.RawPath;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Wait;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * Finds what may have changed in a volume since a moment, without reading any file. An entry counts as changed if its
 * ctime is later, if it was or is mapped for writing, or if it is beneath a directory that has been replaced. It keeps
 * eight bytes for each directory. The results are complete only while nothing writes to the volume. Immutable.
 */
public final class Changes {
  /** Some file systems store whole seconds, and the kernel's clock for files lags. */
  private static final long GRANULARITY_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long CLOCK_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  /** The kernel's limit of 4,096, less room for the jail's mount point and rsync's temporary names. */
  private static final int PATH_BYTES_MAX = 4_000;
  private static final int PATH_BYTES_SHOWN = 60;
  private static final long ODD_MULTIPLIER = 0x9e3779b97f4a7c15L;
  private static final Wait CLOCK_TICK = Wait.forever().every(Duration.ofMillis(1));

  private final LongSupplier clock;
  private final long sinceNanos;
  private final long bootedNanos;
  private final List<Path> cgroups;
  private final Set<Long> mapped;
  /** The sorted {@link Entry#identity} of all directories. */
  private final long[] directories;

  /**
   * @param identity a hash of the names and inodes on the path from the root
   */
  private record Entry(OpenDirectory directory, RawPath name, FileStatus status, long identity, long parentIdentity) {}

  private record Level(int pathLength, long identity) {}

  @FunctionalInterface
  private interface Visitor {
    /** The entry's relative path is in the first {@code length} bytes of {@code path}. */
    void visit(Entry entry, byte[] path, int length) throws IOException;
  }

  /** @param clock nanoseconds since the epoch */
  Changes(Path data, List<Path> cgroups, LongSupplier clock) throws IOException, InterruptedException {
    long now = clock.getAsLong();
    this.clock = clock;
    this.sinceNanos = now - GRANULARITY_NANOS;
    this.bootedNanos = now - BootClock.nanos();
    this.cgroups = List.copyOf(cgroups);
    // After the time was read: the first write through a later mapping sets the ctime.
    this.mapped = SharedMappings.inodes(cgroups);
    var found = LongStream.builder();
    walk(data, (entry, _, _) -> {
      if (entry.status().isDirectory()) {
        found.add(entry.identity());
      }
    });
    this.directories = found.build().sorted().toArray();
  }

  /** Must be called before the first copy begins, with the cgroups of the pods that use the volume. */
  public static Changes begin(Path data, List<Path> cgroups) throws IOException, InterruptedException {
    return new Changes(data, cgroups, SystemTime.CLOCK::unixNanos);
  }

  /**
   * Writes the relative paths of the changed regular files, each followed by a zero byte.
   *
   * @param data the same directory, which may have been renamed
   * @return the number of changed entries of any type, including the top
   */
  public long list(Path data, OutputStream files) throws IOException, InterruptedException {
    return changedFiles(data, (_, path, length) -> {
      files.write(path, 0, length);
      files.write(0);
    });
  }

  /** Gives each changed file a new ctime, so that restic reads it again. */
  void touch(Path data) throws IOException, InterruptedException {
    var _ = changedFiles(data, (entry, _, _) -> {
      long before = entry.status().changedNanos();
      try {
        var _ = CLOCK_TICK.until(
            () -> entry.directory().touch(entry.name()).filter(now -> now.changedNanos() == before).isEmpty());
      } catch (InterruptedException _) {
        throw new InterruptedIOException();
      }
    });
  }

  private long changedFiles(Path data, Visitor visitor) throws IOException, InterruptedException {
    long uptime = BootClock.nanos(); // first, so that a stall between the two readings does not look like a step
    if (clock.getAsLong() - uptime < bootedNanos - CLOCK_STEP_NANOS) {
      throw new IOException("the node's clock was set back while the volume was copied; try again");
    }
    var mappedNow = SharedMappings.inodes(cgroups);
    var count = new AtomicLong();
    walk(data, (entry, path, length) -> {
      var status = entry.status();
      boolean isMapped = status.isRegular() && (mapped.contains(status.inode()) || mappedNow.contains(status.inode()));
      boolean isMoved = Arrays.binarySearch(directories, entry.parentIdentity()) < 0;
      if (status.changedNanos() >= sinceNanos || isMapped || isMoved) {
        count.incrementAndGet();
        if (status.isRegular()) {
          visitor.visit(entry, path, length);
        }
      }
    });
    return count.get();
  }

  private static void walk(Path data, Visitor visitor) throws IOException, InterruptedException {
    var path = new byte[PATH_BYTES_MAX];
    try (var top = OpenDirectory.open(data)) {
      long root = mix(0, top.status().inode());
      var levels = new ArrayList<>(List.of(new Level(0, root)));
      visitor.visit(new Entry(top, RawPath.SELF, top.status(), root, root), path, 0);
      FileTree.walkWithDepth(top, (directory, name, status, depth) -> {
        checkInterrupt();
        var parent = levels.get(depth);
        var bytes = name.bytes();
        int length = parent.pathLength() + bytes.length;
        if (length >= PATH_BYTES_MAX) {
          throw new IOException(data + " has a path of " + PATH_BYTES_MAX + " bytes or more, which cannot be copied ("
              + ProcessResult.brief(new String(path, 0, PATH_BYTES_SHOWN, StandardCharsets.UTF_8))
              + "...); shorten or delete it");
        }
        System.arraycopy(bytes, 0, path, parent.pathLength(), bytes.length);
        long identity = mix(parent.identity(), status.inode());
        for (byte each : bytes) {
          identity = mix(identity, each);
        }
        visitor.visit(new Entry(directory, name, status, identity, parent.identity()), path, length);
        if (status.isDirectory()) {
          path[length] = '/';
          levels.subList(depth + 1, levels.size()).clear();
          levels.add(new Level(length + 1, identity));
        }
      });
    } catch (InterruptedIOException _) {
      throw new InterruptedException();
    }
  }

  private static long mix(long hash, long value) {
    return Long.rotateLeft((hash ^ value) * ODD_MULTIPLIER, Integer.SIZE);
  }

  private static void checkInterrupt() throws InterruptedIOException {
    if (Thread.interrupted()) {
      throw new InterruptedIOException();
    }
  }
}
