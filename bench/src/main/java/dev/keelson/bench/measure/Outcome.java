package dev.keelson.bench.measure;

import java.io.IOException;

/**
 * The results of one run.
 *
 * @param operations the completed calls or delivered events
 * @param serversCpuNanos the CPU time of all servers together
 * @param compilersCpuNanos the part of that time that JIT compilers used
 * @param error the first error, or an empty string
 */
public record Outcome(
    long operations,
    double seconds,
    double p50Micros,
    double p99Micros,
    long serversCpuNanos,
    long compilersCpuNanos,
    long pssBytesMax,
    long errors,
    String error) {
  /** Throws if anything went wrong; {@code work} names it in the message. */
  public Outcome orFail(String work) throws IOException {
    if (errors > 0) {
      throw new IOException(work + ": " + error);
    }
    return this;
  }

  public double operationsPerSecond() {
    return operations / seconds;
  }

  /** Returns the JIT compilers' share of the servers' CPU time. */
  public double compilersShare() {
    return serversCpuNanos == 0 ? 0 : (double) compilersCpuNanos / serversCpuNanos;
  }

  public double cpuMicrosPerOperation() {
    return operations == 0 ? 0 : serversCpuNanos / 1e3 / operations;
  }
}
