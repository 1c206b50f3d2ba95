package dev.keelson.serving.memory;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** Calls the C library to return pages to the Linux kernel. Only the worker "footprint" uses it. */
final class Pages {
  private static final int MADV_DONTNEED = 4;

  /** No garbage collection runs during a critical call, so it can be given a part of an array. */
  private final MethodHandle madvise =
      function("madvise", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT), Linker.Option.critical(true));

  /** Called with a length of 0, because it returns its first argument: the address of an array. */
  private final MethodHandle memset =
      function("memset", FunctionDescriptor.of(JAVA_LONG, ADDRESS, JAVA_INT, JAVA_LONG), Linker.Option.critical(true));

  private final MethodHandle mallocTrim = function("malloc_trim", FunctionDescriptor.of(JAVA_INT, JAVA_LONG));
  private final int pageBytes;

  Pages() {
    try {
      pageBytes = (int) function("getpagesize", FunctionDescriptor.of(JAVA_INT)).invokeExact();
    } catch (Throwable failed) { // whatever a method handle throws
      throw new IllegalStateException("failed to call getpagesize", failed);
    }
  }

  /**
   * Frees the pages behind an array of zeros, which still reads as zeros afterwards. If a collection moves the array
   * between the two calls, the range is still inside it, and the kernel refuses it unless it starts at a page.
   */
  void release(byte[] zeros) {
    var array = MemorySegment.ofArray(zeros);
    long address;
    try {
      address = (long) memset.invokeExact(array, 0, 0L);
    } catch (Throwable failed) {
      throw new IllegalStateException("failed to call memset", failed);
    }
    long skipped = -address & (pageBytes - 1);
    discard(array.asSlice(skipped), (zeros.length - skipped) & -pageBytes);
  }

  /** Returns malloc's free memory to the kernel. */
  void trim() {
    try {
      int _ = (int) mallocTrim.invokeExact(0L);
    } catch (Throwable failed) {
      throw new IllegalStateException("failed to call malloc_trim", failed);
    }
  }

  /** If the kernel refuses, the pages stay, which is harmless. */
  private void discard(MemorySegment start, long bytes) {
    try {
      int _ = (int) madvise.invokeExact(start, bytes, MADV_DONTNEED);
    } catch (Throwable failed) {
      throw new IllegalStateException("failed to call madvise", failed);
    }
  }

  @SuppressWarnings("restricted") // the launcher allows it
  private static MethodHandle function(String name, FunctionDescriptor descriptor, Linker.Option... options) {
    var linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor, options);
  }
}
