package dev.keelson.base.memory;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;

/** Calls the C library to return pages to the Linux kernel. Immutable. */
public final class Pages {
  private static final int MADV_DONTNEED = 4;

  /** No garbage collection runs during a critical call, so it can be given a part of an array. */
  private final MethodHandle madvise =
      function("madvise", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT), Linker.Option.critical(true));

  private final int pageBytes;

  /** Linked on first use, because linking would delay the start of a program that needs only {@code madvise}. */
  private static final class Later {
    /** Called with a length of 0, because it returns its first argument: the address of an array. */
    static final MethodHandle MEMSET = function(
        "memset", FunctionDescriptor.of(JAVA_LONG, ADDRESS, JAVA_INT, JAVA_LONG), Linker.Option.critical(true));

    static final MethodHandle MALLOC_TRIM = function("malloc_trim", FunctionDescriptor.of(JAVA_INT, JAVA_LONG));
  }

  public Pages() {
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
  public void release(byte[] zeros) {
    var array = MemorySegment.ofArray(zeros);
    long address;
    try {
      address = (long) Later.MEMSET.invokeExact(array, 0, 0L);
    } catch (Throwable failed) {
      throw new IllegalStateException("failed to call memset", failed);
    }
    discard(array, address);
  }

  /** Frees the pages of a direct buffer after its position. No other thread may use the buffer meanwhile. */
  public void release(ByteBuffer direct) {
    var remaining = MemorySegment.ofBuffer(direct);
    discard(remaining, remaining.address());
  }

  /** Returns malloc's free memory to the kernel. */
  public void trim() {
    try {
      int _ = (int) Later.MALLOC_TRIM.invokeExact(0L);
    } catch (Throwable failed) {
      throw new IllegalStateException("failed to call malloc_trim", failed);
    }
  }

  /** Frees the pages that lie wholly inside the segment. If the kernel refuses, they stay, which is harmless. */
  private void discard(MemorySegment segment, long address) {
    long skipped = Math.min(-address & (pageBytes - 1), segment.byteSize());
    long bytes = (segment.byteSize() - skipped) & -pageBytes;
    try {
      int _ = (int) madvise.invokeExact(segment.asSlice(skipped), bytes, MADV_DONTNEED);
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
