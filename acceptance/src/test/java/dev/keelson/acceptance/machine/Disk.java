package dev.keelson.acceptance.machine;

import dev.keelson.acceptance.cluster.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A file system of its own, ext4 on a loop device, whose image is in memory. What is forced to it survives a power cut,
 * and what is not may be lost: just as on a disk.
 */
public final class Disk {
  private static final Duration RELEASE_LIMIT = Duration.ofMinutes(1);

  private final LinuxNamespaces space;
  private final Path directory;
  private final Path image;

  private Disk(LinuxNamespaces space, Path directory, Path image) {
    this.space = space;
    this.directory = directory;
    this.image = image;
  }

  /** @param home an empty directory that everybody sees */
  static Disk make(LinuxNamespaces space, Path home, int megabytes) {
    var directory = home.resolve("disk");
    var image = home.resolve("memory").resolve("image");
    try {
      Files.createDirectories(directory);
      Files.createDirectories(home.resolve("memory"));
    } catch (IOException failed) {
      throw new UncheckedIOException("no place for a disk", failed);
    }
    space.run("mount -t tmpfs -o size=%dm,mode=755 none %s && truncate -s %dm %s"
        .formatted(megabytes + 1, image.getParent(), megabytes, image));
    var disk = new Disk(space, directory, image);
    disk.format();
    disk.mount();
    return disk;
  }

  /** Where it is mounted. */
  Path directory() {
    return directory;
  }

  /** All that was ever written is gone. Nobody may use it. */
  public void replace() {
    unmount();
    format();
    mount();
  }

  /** What was not forced is gone, as if the machine had lost its power. Nobody may use it. */
  public void forgetWhatWasNotForced() {
    Shutdown.of(space.seenFromOutside(directory));
    unmount();
    mount();
  }

  /** From now on everything fails that needs the disk, until the next {@link #repair}. */
  public void fail() {
    Shutdown.of(space.seenFromOutside(directory));
  }

  /** Nobody may use it. */
  public void repair() {
    unmount();
    mount();
  }

  /** Whoever writes from now on has to wait for so long, also when this process ends meanwhile. */
  public CompletableFuture<Void> stall(Duration time) {
    return CompletableFuture.runAsync(() -> space.run("fsfreeze --freeze %1$s; sleep %2$d; fsfreeze --unfreeze %1$s"
        .formatted(directory, time.toSeconds())));
  }

  /** Not a byte is left. */
  public void fill() {
    // The second takes what the file system could not promise to the first in one piece.
    space.run("""
        fallocate -l $(df -B1 --output=avail %1$s | tail -n 1) %1$s/ballast || true
        cat /dev/zero >%1$s/rest || true""".formatted(directory));
  }

  /** Durably: a power cut right afterwards would bring the files back. */
  public void makeRoom() {
    space.run("rm -f %1$s/ballast %1$s/rest && sync %1$s".formatted(directory));
  }

  private void format() {
    space.run("mkfs.ext4 -q -F -m 0 " + image);
  }

  private void mount() {
    // What is deleted must not stay in memory.
    space.run("mount -o loop,discard %s %s".formatted(image, directory));
  }

  private void unmount() {
    whenReleased(directory, () -> space.run("umount " + directory));
  }

  /** The kernel lets go of the files of a process that was killed shortly after it has ended. */
  static void whenReleased(Path directory, Runnable unmount) {
    Await.until("nobody uses " + directory, RELEASE_LIMIT, () -> "", () -> {
      unmount.run();
      return true;
    });
  }
}
