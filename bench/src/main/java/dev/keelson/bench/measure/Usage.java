package dev.keelson.bench.measure;

/**
 * The resource usage of the servers.
 *
 * @param cpuNanos the CPU time of all servers since they started
 * @param compilerNanos the part of that time that JIT compilers used; 0 for programs that are not written in Java
 * @param pssBytesMax the current proportional set size (PSS) of the largest server
 */
public record Usage(long cpuNanos, long compilerNanos, long pssBytesMax) {
  public static final Usage UNKNOWN = new Usage(0, 0, 0);
}
