package dev.keelson.bench.measure;

/**
 * The resource usage of the servers.
 *
 * @param cpuNanos of all of them, since they were started
 * @param compilerNanos of that, what Java's compilers took; 0 for programs that are not Java's
 * @param pssBytesMax of the largest of them, now
 */
public record Usage(long cpuNanos, long compilerNanos, long pssBytesMax) {
  public static final Usage UNKNOWN = new Usage(0, 0, 0);
}
