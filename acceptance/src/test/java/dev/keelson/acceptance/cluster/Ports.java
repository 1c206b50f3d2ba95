package dev.keelson.acceptance.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Free loopback ports. */
public final class Ports {
  // Below Linux's ephemeral range (32768 and up): a member that is down must find its port again, and no outgoing
  // connection may have taken it meanwhile.
  private static final int LOWEST = 12_000;
  private static final int HIGHEST = 32_000;

  /**
   * Test classes run in a few processes at once. Each has its part: no port is taken while its member is down. Maven
   * numbers them as it likes when it also runs modules at once, so there are more parts than processes.
   */
  private static final int PARTS = 8;

  private static final int EACH = (HIGHEST - LOWEST) / PARTS;
  private static final int FIRST = LOWEST + EACH * ((Integer.getInteger("keelson.fork", 1) - 1) % PARTS);

  private static final Set<Integer> HANDED_OUT = new HashSet<>();

  private Ports() {}

  public static int free() {
    return row(1);
  }

  /** The first of so many, one after the other. */
  public static synchronized int row(int count) {
    var random = RandomGenerator.getDefault();
    while (true) {
      int first = random.nextInt(FIRST, FIRST + EACH - count + 1);
      var ports = IntStream.range(first, first + count).boxed().toList();
      if (ports.stream().allMatch(port -> !HANDED_OUT.contains(port) && isFree(port))) {
        HANDED_OUT.addAll(ports);
        return first;
      }
    }
  }

  private static boolean isFree(int port) {
    try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return true;
    } catch (IOException taken) {
      return false;
    }
  }
}
