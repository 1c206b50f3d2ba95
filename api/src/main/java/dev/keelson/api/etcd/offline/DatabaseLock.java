package dev.keelson.api.etcd.offline;

import dev.keelson.base.worker.Wait;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Takes the lock that a running etcd holds on its database: flock(2), which Java's own file locks do not use. */
final class DatabaseLock implements AutoCloseable {
  private static final int READ_WRITE = 2; // O_RDWR
  private static final int EXCLUSIVE_NOW = 2 | 4; // LOCK_EX | LOCK_NB
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(50);

  private final int descriptor;

  private DatabaseLock(int descriptor) {
    this.descriptor = descriptor;
  }

  /**
   * Waits for the lock. Without it, a running etcd would continue to write to the deleted file.
   *
   * @param timeout zero waits indefinitely
   */
  static DatabaseLock acquire(Path file, Duration timeout) throws IOException {
    var wait = (timeout.isZero() ? Wait.forever() : Wait.atMost(timeout)).every(RETRY_INTERVAL);
    try {
      // Each attempt opens the file anew, because the holder may replace it.
      return wait.<DatabaseLock, IOException>untilPresent(() -> tryAcquire(file))
          .orElseThrow(() -> new IOException(file + " is in use by a running etcd; stop it first"));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting to lock " + file, stopped);
    }
  }

  private static Optional<DatabaseLock> tryAcquire(Path file) throws IOException {
    int descriptor;
    try (Arena arena = Arena.ofConfined()) {
      descriptor = call("open", List.of(ValueLayout.ADDRESS, ValueLayout.JAVA_INT),
          arena.allocateFrom(file.toString()), READ_WRITE);
    }
    if (descriptor < 0) {
      throw new IOException(file + " cannot be opened for writing");
    }
    var lock = new DatabaseLock(descriptor);
    if (call("flock", List.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT), descriptor, EXCLUSIVE_NOW) != 0) {
      lock.close();
      return Optional.empty();
    }
    return Optional.of(lock);
  }

  @SuppressWarnings("restricted") // the launcher allows it
  private static int call(String name, List<MemoryLayout> layouts, Object... arguments) {
    var linker = Linker.nativeLinker();
    try {
      return (int) linker.downcallHandle(linker.defaultLookup().findOrThrow(name),
          FunctionDescriptor.of(ValueLayout.JAVA_INT, layouts.toArray(MemoryLayout[]::new)),
          Linker.Option.firstVariadicArg(layouts.size())).invokeWithArguments(arguments);
    } catch (Throwable unsupported) { // whatever a method handle throws
      throw new IllegalStateException("this system does not support file locking with " + name, unsupported);
    }
  }

  @Override
  public void close() {
    int _ = call("close", List.of(ValueLayout.JAVA_INT), descriptor);
  }
}
