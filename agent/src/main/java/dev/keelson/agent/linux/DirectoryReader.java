package dev.keelson.agent.linux;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** Reads the names in an open directory, a buffer at a time. Only the thread that opened the directory uses it. */
final class DirectoryReader {
  private static final int BUFFER_BYTES = 4_096;
  private static final int SEEK_SET = 0;

  // Offsets in struct linux_dirent64.
  private static final int NEXT_POSITION = 8;
  private static final int LENGTH = 16;
  private static final int NAME = 19;

  private final int descriptor;
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).order(ByteOrder.nativeOrder()).limit(0);
  private long position;

  DirectoryReader(int descriptor) {
    this.descriptor = descriptor;
  }

  /** Returns the next name other than {@code .} and {@code ..}; null at the end. */
  @Nullable RawPath next() throws LinuxFailure {
    while (buffer.hasRemaining() || fill()) {
      int start = buffer.position();
      int end = start + NAME;
      while (buffer.get(end) != 0) {
        end++;
      }
      position = buffer.getLong(start + NEXT_POSITION);
      buffer.position(start + buffer.getShort(start + LENGTH));
      var name = RawPath.of(buffer.array(), start + NAME, end);
      if (!name.isSelfOrParent()) {
        return name;
      }
    }
    return null;
  }

  @SuppressWarnings("ThreadPriorityCheck") // the yield is for fairness, and no result depends on it
  private boolean fill() throws LinuxFailure {
    // System calls do not release the carrier of a virtual thread, and a walk can take minutes.
    if (Thread.currentThread().isVirtual()) {
      Thread.yield();
    }
    long bytes = Syscalls.LIBC.getdents64(descriptor, buffer.array(), BUFFER_BYTES);
    if (bytes < 0) {
      int errno = Syscalls.errno();
      if (errno != Syscalls.ENOENT) { // otherwise it has been deleted
        throw Syscalls.failure(errno, "read", "a directory");
      }
    }
    return buffer.clear().limit((int) Math.max(0, bytes)).hasRemaining();
  }

  /** Returns the read position, which stays valid when the directory is opened again. */
  long position() {
    return position;
  }

  void seek(long to) throws LinuxFailure {
    if (Syscalls.LIBC.lseek(descriptor, to, SEEK_SET) == -1) {
      throw Syscalls.failure(Syscalls.errno(), "seek in", "a directory");
    }
    position = to;
    buffer.limit(0);
  }
}
