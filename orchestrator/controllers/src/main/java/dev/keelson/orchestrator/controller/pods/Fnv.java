package dev.keelson.orchestrator.controller.pods;

/** The 32-bit FNV-1 and FNV-1a hashes. Only the calling thread uses an instance. */
final class Fnv {
  private static final int OFFSET_BASIS = 0x811c9dc5;
  private static final int PRIME = 0x01000193;

  private final boolean multipliesFirst;
  private int value = OFFSET_BASIS;

  private Fnv(boolean multipliesFirst) {
    this.multipliesFirst = multipliesFirst;
  }

  static Fnv fnv1() {
    return new Fnv(true);
  }

  static Fnv fnv1a() {
    return new Fnv(false);
  }

  int value() {
    return value;
  }

  /** Adds eight bytes in little-endian order. */
  void addLong(long number) {
    for (var shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      add((byte) (number >> shift));
    }
  }

  void add(byte[] bytes) {
    for (var each : bytes) {
      add(each);
    }
  }

  private void add(byte each) {
    value = multipliesFirst ? (value * PRIME) ^ (each & 0xff) : (value ^ (each & 0xff)) * PRIME;
  }
}
