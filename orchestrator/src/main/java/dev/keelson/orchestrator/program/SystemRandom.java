package dev.keelson.orchestrator.program;

import dev.keelson.base.HostName;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.UUID;

/** Creates seeded random generators and leader election identities. Thread-safe. */
final class SystemRandom {
  private static final SecureRandom SOURCE = new SecureRandom();

  private SystemRandom() {}

  static SplittableRandom seeded() {
    return new SplittableRandom(SOURCE.nextLong());
  }

  /** Returns a unique identity for a candidate in a leader election. */
  static String identity() throws IOException {
    return HostName.read() + "_" + unique();
  }

  /** Returns an identity that also shows the member's name, because a host may run several members. */
  static String identity(String member) throws IOException {
    return HostName.read() + "_" + member + "_" + unique();
  }

  private static UUID unique() {
    return new UUID(SOURCE.nextLong(), SOURCE.nextLong());
  }
}
