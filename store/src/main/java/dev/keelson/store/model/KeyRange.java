package dev.keelson.store.model;

import java.util.Optional;

/**
 * The keys from {@code from} (included) to {@code to} (excluded; empty means "to the end").
 *
 * <p>May be empty: {@code to} at or below {@code from}. etcd answers such a range with nothing, not with an error.
 */
public record KeyRange(Bytes from, Optional<Bytes> to) {
  private static final Bytes ZERO = Bytes.wrap(new byte[] {0});

  public static final KeyRange ALL = new KeyRange(Bytes.EMPTY, Optional.empty());

  /** Converts etcd's key and range end. An empty end means that key alone, and {@code \0} no upper bound. */
  public static KeyRange of(Bytes key, Bytes rangeEnd) {
    if (rangeEnd.isEmpty()) {
      return single(key);
    }
    if (rangeEnd.equals(ZERO)) {
      return new KeyRange(key, Optional.empty());
    }
    return new KeyRange(key, Optional.of(rangeEnd));
  }

  public static KeyRange single(Bytes key) {
    return new KeyRange(key, Optional.of(key.successor()));
  }

  /** Whether the range has exactly one key: {@code to} is the successor of {@code from}. */
  public boolean isSingle() {
    return to.isPresent() && to.get().size() == from.size() + 1 && to.get().array()[from.size()] == 0
        && to.get().startsWith(from);
  }

  /** Whether the range contains every key. The empty string is not a key. */
  public boolean isAll() {
    return to.isEmpty() && from.compareTo(ZERO) <= 0;
  }

  public boolean isEmpty() {
    return to.isPresent() && to.get().compareTo(from) <= 0;
  }

  public boolean contains(Bytes key) {
    return key.compareTo(from) >= 0 && (to.isEmpty() || key.compareTo(to.get()) < 0);
  }
}
