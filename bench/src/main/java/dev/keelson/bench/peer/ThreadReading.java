package dev.keelson.bench.peer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The CPU time of a thread and the first 15 characters of its name, from /proc; see proc(5). */
public record ThreadReading(long id, String name, long cpuNanos) {
  /** USER_HZ is 100 on every Linux that we run on. */
  private static final long TICK_NANOS = 10_000_000;

  /** Fields of {@code stat} counted from the one after the program's name. */
  private static final int USER_TICKS = 11;

  private static final int SYSTEM_TICKS = 12;

  /** Reads all live threads of a process. */
  static List<ThreadReading> ofProcess(long pid) {
    var found = new ArrayList<ThreadReading>();
    try (var threads = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "task"))) {
      for (var thread : threads) {
        try {
          found.add(new ThreadReading(Long.parseLong(String.valueOf(thread.getFileName())),
              Files.readString(thread.resolve("comm")).strip(), cpuNanos(thread)));
        } catch (IOException ended) {
          // The thread has exited since the directory was listed.
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(gone(pid, e));
    }
    return found;
  }

  /** Returns the CPU time of all threads that a process has had. */
  static long processCpuNanos(long pid) throws IOException {
    try {
      return cpuNanos(Path.of("/proc", Long.toString(pid)));
    } catch (IOException e) {
      throw gone(pid, e);
    }
  }

  private static IOException gone(long pid, IOException cause) {
    return new IOException("process " + pid + " is gone", cause);
  }

  private static long cpuNanos(Path home) throws IOException {
    var stat = Files.readString(home.resolve("stat"));
    var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return (Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS])) * TICK_NANOS;
  }
}
