package dev.keelson.orchestrator.program;

import dev.keelson.base.HostName;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.UUID;

/** The machine's source of random numbers. */
final class SystemRandom {
  private static final SecureRandom SOURCE = new SecureRandom();

  private SystemRandom() {}

  static SplittableRandom seeded() {
    return new SplittableRandom(SOURCE.nextLong());
  }

  /** What a candidate is known by in an election: no other process has it. */
  static String identity() throws IOException {
    return HostName.read() + "_" + unique();
  }

  /** The same for a member of the store, of which a host may have several: so that people see which one leads. */
  static String identity(String member) throws IOException {
    return HostName.read() + "_" + member + "_" + unique();
  }

  private static UUID unique() {
    return new UUID(SOURCE.nextLong(), SOURCE.nextLong());
  }
}
