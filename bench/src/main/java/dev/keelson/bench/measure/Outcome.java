package dev.keelson.bench.measure;

import java.io.IOException;

/**
 * The figures of one run.
 *
 * @param operations calls answered, or events delivered, while measured
 * @param serversCpuNanos of all servers together while measured
 * @param compilersCpuNanos of that, what Java's compilers took
 * @param error what went wrong first, empty for nothing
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

  /** Of the servers' processor time. */
  public double compilersShare() {
    return serversCpuNanos == 0 ? 0 : (double) compilersCpuNanos / serversCpuNanos;
  }

  public double cpuMicrosPerOperation() {
    return operations == 0 ? 0 : serversCpuNanos / 1e3 / operations;
  }
}
