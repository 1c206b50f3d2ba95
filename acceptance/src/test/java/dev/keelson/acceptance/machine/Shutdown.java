package dev.keelson.acceptance.machine;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/**
 * What file systems have for tests of power cuts: from one moment on nothing reaches the disk any more, neither data
 * nor the file system's own journal.
 */
final class Shutdown {
  /** {@code EXT4_IOC_SHUTDOWN}, the same number for XFS and others. */
  private static final long REQUEST = 0x8004_587dL;

  /** Without writing the journal first. */
  private static final int NO_LOG_FLUSH = 2;

  private static final MethodHandle OPEN = handle("open",
      FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT));
  private static final MethodHandle CLOSE = handle("close",
      FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
  private static final MethodHandle IOCTL = handle("ioctl",
      FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.ADDRESS),
      Linker.Option.firstVariadicArg(2));

  private Shutdown() {}

  /** @param directory in the file system */
  static void of(Path directory) {
    try (var arena = Arena.ofConfined()) {
      int file = (int) OPEN.invokeExact(arena.allocateFrom(directory.toString()), 0);
      MemorySegment flags = arena.allocateFrom(ValueLayout.JAVA_INT, NO_LOG_FLUSH);
      int code = (int) IOCTL.invokeExact(file, REQUEST, flags);
      int _ = (int) CLOSE.invokeExact(file);
      if (file < 0 || code != 0) {
        throw new IllegalStateException("cannot shut down the file system of " + directory);
      }
    } catch (RuntimeException | Error failed) {
      throw failed;
    } catch (Throwable failed) {
      throw new IllegalStateException(failed);
    }
  }

  // Native calls are what this is for; the build allows them to tests.
  @SuppressWarnings("restricted")
  private static MethodHandle handle(String name, FunctionDescriptor type, Linker.Option... options) {
    var linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().find(name).orElseThrow(), type, options);
  }
}
