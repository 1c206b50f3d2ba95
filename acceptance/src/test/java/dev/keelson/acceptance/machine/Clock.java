package dev.keelson.acceptance.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;

/**
 * The wall clock of a machine. Linux has one for all namespaces, so libfaketime shifts what the C library says of it.
 * Monotonic time stays as it is, as on a machine whose clock is set. Programs in Go do not ask the C library.
 */
public final class Clock {
  /** The loader puts the directory of this machine's architecture in the place of the variable. */
  private static final String LIBRARY = "/usr/$LIB/faketime/libfaketimeMT.so.1";

  private final Path file;

  private Clock(Path file) {
    this.file = file;
  }

  static Clock make(LinuxNamespaces space, Path file) {
    // The library leaves shared memory behind when a program is killed; this way it goes with the machine.
    space.run("mount -t tmpfs shm /dev/shm");
    var clock = new Clock(file);
    clock.shift(Duration.ZERO);
    return clock;
  }

  /** Comes before a command that is to go by this clock. */
  List<String> commandPrefix() {
    return List.of("env", "LD_PRELOAD=" + LIBRARY, "FAKETIME_TIMESTAMP_FILE=" + file, "FAKETIME_CACHE_DURATION=0",
        "FAKETIME_DONT_FAKE_MONOTONIC=1", "FAKETIME_FORCE_MONOTONIC_FIX=0", "NO_FAKE_STAT=1");
  }

  /** From the true time. Programs that run notice it within a second. */
  public void shift(Duration by) {
    try {
      var next = Files.writeString(file.resolveSibling(file.getFileName() + ".next"), "%+d".formatted(by.toSeconds()));
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot set " + file, failed);
    }
  }
}
