package dev.keelson.bench.peer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The resource usage of a process from /proc; see proc(5).
 *
 * @param compilerNanos the part of {@code cpuNanos} that JIT compilers used
 */
public record ProcReading(long cpuNanos, long compilerNanos, long pssBytes) {
  /** The names of HotSpot's compiler threads. */
  private static final Pattern COMPILER = Pattern.compile("C[12] Compiler.*");

  /** The sum over several processes. */
  public static ProcReading of(List<Long> pids) {
    return pids.stream().map(ProcReading::of).reduce(new ProcReading(0, 0, 0), (a, b) -> new ProcReading(
        a.cpuNanos + b.cpuNanos, a.compilerNanos + b.compilerNanos, a.pssBytes + b.pssBytes));
  }

  static ProcReading of(long pid) {
    try {
      var compilerNanos = ThreadReading.ofProcess(pid).stream()
          .filter(thread -> COMPILER.matcher(thread.name()).matches()).mapToLong(ThreadReading::cpuNanos).sum();
      return new ProcReading(ThreadReading.processCpuNanos(pid), compilerNanos, Memory.of(List.of(pid)).pssBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads only the CPU time, which is cheap enough to poll. */
  public static long cpuNanosOf(List<Long> pids) throws IOException {
    long sum = 0;
    for (long pid : pids) {
      sum += ThreadReading.processCpuNanos(pid);
    }
    return sum;
  }
}
