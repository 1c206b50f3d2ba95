package dev.keelson.raft.ratis.internal;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Ratis' write buffer has room for the longest entry, 12 MB, and Java has touched all of its pages to zero them. */
public final class WriteBuffer {
  /** A multiple of every page size of Linux on x86 and ARM. */
  private static final int ALIGNMENT = 64 << 10;

  private static final int MADV_DONTNEED = 4;

  private static final @Nullable MethodHandle MADVISE = link();

  private WriteBuffer() {}

  /** Initializes this class, which without an AOT cache takes too long to be left to the log worker. */
  public static void prepare() {}

  /** Returns the pages after the position to the kernel, until they are written again. Only by the buffer's owner. */
  static void releaseUnused(ByteBuffer buffer) {
    MemorySegment unused = MemorySegment.ofBuffer(buffer);
    long skipped = -unused.address() & (ALIGNMENT - 1);
    long bytes = (unused.byteSize() - skipped) & -ALIGNMENT;
    if (MADVISE == null || bytes <= 0) {
      return;
    }
    try {
      int _ = (int) MADVISE.invokeExact(unused.asSlice(skipped), bytes, MADV_DONTNEED);
    } catch (Throwable failed) { // whatever a method handle throws
      LoggerFactory.getLogger(WriteBuffer.class).debug("failed to release the write buffer: {}", failed.toString());
    }
  }

  @SuppressWarnings("restricted") // the launcher allows it
  private static @Nullable MethodHandle link() {
    Linker linker = Linker.nativeLinker();
    var shape = FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
    return linker.defaultLookup().find("madvise").map(address -> linker.downcallHandle(address, shape)).orElse(null);
  }
}
