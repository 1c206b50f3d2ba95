package dev.keelson.orchestrator.value.frozen;

import java.util.HashMap;
import java.util.Map;

/** The member names of an object, in order. Objects with the same names share one instance. Immutable. */
final class MemberNames {
  /** Up to this number, comparing all hashes is as fast as a lookup. */
  private static final int SCANNED_MAX = 24;

  private final String[] names;
  private final int[] hashes;
  private final Map<String, Integer> positions;
  private final boolean hasDuplicates;

  /** Keeps the array without copying it. */
  MemberNames(String[] names) {
    this.names = names;
    this.hashes = new int[names.length];
    this.positions = names.length > SCANNED_MAX ? HashMap.newHashMap(names.length) : Map.of();
    boolean repeated = false;
    for (int i = 0; i < names.length; i++) {
      hashes[i] = names[i].hashCode();
      if (names.length > SCANNED_MAX) {
        positions.putIfAbsent(names[i], i);
      }
      repeated |= position(names[i]) != i;
    }
    this.hasDuplicates = repeated;
  }

  int size() {
    return names.length;
  }

  String get(int position) {
    return names[position];
  }

  boolean hasDuplicates() {
    return hasDuplicates;
  }

  /** Negative if there is no such name. */
  int position(String name) {
    if (names.length > SCANNED_MAX) {
      return positions.getOrDefault(name, -1);
    }
    int hash = name.hashCode();
    for (int i = 0; i < hashes.length; i++) {
      if (hashes[i] == hash && names[i].equals(name)) {
        return i;
      }
    }
    return -1;
  }
}
