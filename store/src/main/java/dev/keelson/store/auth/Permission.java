package dev.keelson.store.auth;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;

/** A role's permission as it was granted. As in requests, an empty {@code rangeEnd} means the key alone. */
public record Permission(Kind kind, Bytes key, Bytes rangeEnd) {
  /** The order is that of etcd's numbers. */
  public enum Kind {
    READ, WRITE, READWRITE;

    /** Whether this kind includes {@code other}, which is READ or WRITE. */
    boolean allows(Kind other) {
      return this == READWRITE || this == other;
    }
  }

  KeyRange range() {
    return KeyRange.of(key, rangeEnd);
  }

  boolean isFor(Bytes otherKey, Bytes otherEnd) {
    return key.equals(otherKey) && rangeEnd.equals(otherEnd);
  }
}
