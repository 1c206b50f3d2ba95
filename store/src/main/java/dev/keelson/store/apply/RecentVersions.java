package dev.keelson.store.apply;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.mvcc.Version;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the newest versions of recently written keys. A put needs the version that it supersedes, and looking for
 * it in RocksDB's files was the most expensive part of a put. Owned by the applying thread; it may forget entries at
 * any time.
 *
 * <p>Versions lie outside the Java heap in segments that are filled in turn. When all are full, the oldest segment is
 * dropped as a whole. A version as long as the previous one overwrites it, so that frequently written keys do not evict
 * others. {@code table} is an open hash table with linear probing, which grows with its content. Each entry has a
 * version's address and its hash, which saves reads of the segments.
 */
final class RecentVersions {
  private static final int SEGMENTS = 32;

  /** The size of a version's header: its hash, the size of its key, and the size of its row. */
  private static final int HEAD_BYTES = 3 * Integer.BYTES;

  /** One segment holds several versions of any size that is kept. */
  private static final int VERSIONS_IN_SEGMENT_MIN = 4;

  /** Smaller versions than this fill the table before they fill the segments. */
  private static final int VERSION_BYTES_TYPICAL = 128;

  /** The most slots searched, so that crafted hash collisions cannot slow down writes. Such keys are not cached. */
  private static final int PROBES_MAX = 32;

  private static final int INITIAL_SLOTS = 64;
  private static final long NONE = 0;

  private final ToIntFunction<Bytes> hasher;
  private final int segmentBytes;
  private final @Nullable ByteBuffer[] segments = new ByteBuffer[SEGMENTS];
  private final int[] filledBytes = new int[SEGMENTS];
  private final int slotsMax;
  private long[] table = new long[INITIAL_SLOTS];
  private byte[] scratch = new byte[0];
  private int segment;
  private int count;

  /** The segments, which total {@code bytesMax}, are allocated on demand. */
  RecentVersions(long bytesMax) {
    this(bytesMax, KeyHash::of);
  }

  RecentVersions(long bytesMax, ToIntFunction<Bytes> hasher) {
    this.hasher = hasher;
    this.segmentBytes = Math.toIntExact(bytesMax / SEGMENTS);
    this.slotsMax = Integer.highestOneBit(Math.toIntExact(bytesMax / VERSION_BYTES_TYPICAL));
  }

  /** Returns null if it is not cached, whether the key exists or not. */
  @Nullable Version get(Bytes key) {
    int slot = slot(key, hasher.applyAsInt(key));
    return slot < 0 || table[slot] == NONE ? null : new Version(key, row(address(table[slot])));
  }

  /** Caches the newest version of a key. */
  void put(Version version) {
    int hash = hasher.applyAsInt(version.key());
    int slot = slot(version.key(), hash);
    if (slot >= 0 && table[slot] != NONE) {
      int address = address(table[slot]);
      if (rowBytes(address) == version.row().length) {
        buffer(address).put(rowStart(address), version.row());
        return;
      }
      free(slot);
    }
    add(version, hash);
  }

  void remove(Bytes key) {
    int slot = slot(key, hasher.applyAsInt(key));
    if (slot >= 0 && table[slot] != NONE) {
      free(slot);
    }
  }

  void clear() {
    table = new long[INITIAL_SLOTS];
    Arrays.fill(filledBytes, 0);
    segment = 0;
    count = 0;
  }

  private void add(Version version, int hash) {
    int size = HEAD_BYTES + version.key().size() + version.row().length;
    if (size > segmentBytes / VERSIONS_IN_SEGMENT_MIN) {
      return;
    }
    if (filledBytes[segment] + size > segmentBytes) {
      beginSegment();
    }
    while (count >= table.length / 2) {
      if (table.length < slotsMax) {
        grow();
      } else {
        beginSegment();
      }
    }
    int slot = slot(version.key(), hash);
    if (slot < 0) {
      return;
    }
    table[slot] = entry(hash, write(version, hash));
    count++;
    filledBytes[segment] += size;
  }

  /** Doubles the table. An entry without a free slot near its hash is dropped. */
  private void grow() {
    long[] old = table;
    table = new long[2 * old.length];
    count = 0;
    for (long entry : old) {
      int slot = entry == NONE ? -1 : find(hash(entry), NONE);
      if (slot >= 0) {
        table[slot] = entry;
        count++;
      }
    }
  }

  /** Returns the address of what was written, which is never 0. */
  private int write(Version version, int hash) {
    ByteBuffer buffer = segments[segment];
    if (buffer == null) {
      buffer = ByteBuffer.allocateDirect(segmentBytes);
      segments[segment] = buffer;
    }
    int start = filledBytes[segment];
    int keySize = version.key().size();
    buffer.putInt(start, hash);
    buffer.putInt(start + Integer.BYTES, keySize);
    buffer.putInt(start + 2 * Integer.BYTES, version.row().length);
    buffer.put(start + HEAD_BYTES, version.key().array());
    buffer.put(start + HEAD_BYTES + keySize, version.row());
    return segment * segmentBytes + start + 1;
  }

  /** Switches to the next segment, and evicts its content. */
  private void beginSegment() {
    segment = (segment + 1) % SEGMENTS;
    ByteBuffer buffer = segments[segment];
    int start = 0;
    while (buffer != null && start < filledBytes[segment]) {
      forget(buffer.getInt(start), segment * segmentBytes + start + 1);
      start += HEAD_BYTES + buffer.getInt(start + Integer.BYTES) + buffer.getInt(start + 2 * Integer.BYTES);
    }
    filledBytes[segment] = 0;
  }

  /** Removes the table's entry, unless the key has moved to another address. */
  private void forget(int hash, int address) {
    int slot = find(hash, entry(hash, address));
    if (slot >= 0) {
      free(slot);
    }
  }

  /** Returns the first slot near {@code hash} that holds {@code entry}; -1 if there is none. */
  private int find(int hash, long entry) {
    for (int probe = 0; probe < PROBES_MAX; probe++) {
      int slot = (hash + probe) & (table.length - 1);
      if (table[slot] == entry) {
        return slot;
      }
    }
    return -1;
  }

  /** Returns the slot of the key, or a free one for it; -1 if there is none near its hash. */
  private int slot(Bytes key, int hash) {
    for (int probe = 0; probe < PROBES_MAX; probe++) {
      int slot = (hash + probe) & (table.length - 1);
      long entry = table[slot];
      if (entry == NONE || (hash(entry) == hash && hasKey(address(entry), key))) {
        return slot;
      }
    }
    return -1;
  }

  /** Frees a slot, and shifts later entries back, so that no search stops early at the gap. */
  private void free(int slot) {
    int mask = table.length - 1;
    int gap = slot;
    for (int next = (gap + 1) & mask; table[next] != NONE; next = (next + 1) & mask) {
      int distance = (next - hash(table[next])) & mask;
      if (distance >= ((next - gap) & mask)) {
        table[gap] = table[next];
        gap = next;
      }
    }
    table[gap] = NONE;
    count--;
  }

  private boolean hasKey(int address, Bytes key) {
    int size = keyBytes(address);
    if (size != key.size()) {
      return false;
    }
    if (scratch.length < size) {
      scratch = new byte[2 * size];
    }
    buffer(address).get(start(address) + HEAD_BYTES, scratch, 0, size);
    return Arrays.equals(scratch, 0, size, key.array(), 0, size);
  }

  private byte[] row(int address) {
    byte[] row = new byte[rowBytes(address)];
    buffer(address).get(rowStart(address), row);
    return row;
  }

  private int rowStart(int address) {
    return start(address) + HEAD_BYTES + keyBytes(address);
  }

  private int keyBytes(int address) {
    return buffer(address).getInt(start(address) + Integer.BYTES);
  }

  private int rowBytes(int address) {
    return buffer(address).getInt(start(address) + 2 * Integer.BYTES);
  }

  private int start(int address) {
    return (address - 1) % segmentBytes;
  }

  private ByteBuffer buffer(int address) {
    ByteBuffer buffer = segments[(address - 1) / segmentBytes];
    if (buffer == null) {
      throw new AssertionError("nothing was ever written at " + address);
    }
    return buffer;
  }

  private static long entry(int hash, int address) {
    return (long) hash << Integer.SIZE | Integer.toUnsignedLong(address);
  }

  private static int hash(long entry) {
    return (int) (entry >>> Integer.SIZE);
  }

  private static int address(long entry) {
    return (int) entry;
  }
}
