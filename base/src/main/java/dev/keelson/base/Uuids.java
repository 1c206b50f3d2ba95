package dev.keelson.base;

import java.util.UUID;
import java.util.random.RandomGenerator;

/** Creates UUIDs from a generator that a simulation can seed. */
public final class Uuids {
  private Uuids() {}

  /** Version 4, variant 2 (RFC 9562, 5.4). */
  public static String random(RandomGenerator random) {
    long high = (random.nextLong() & 0xffffffffffff0fffL) | 0x4000L;
    long low = (random.nextLong() & 0x3fffffffffffffffL) | 0x8000000000000000L;
    return new UUID(high, low).toString();
  }
}
