package dev.keelson.orchestrator.cache.entry;

import dev.keelson.orchestrator.storage.Keys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A sorted, immutable collection of entries.
 *
 * <p>Entries are in chunks of some hundred. A change copies one chunk and the array of chunks (4 KiB with 56,000
 * entries), and shares the rest. In return, readers need no lock, and a list can be sent over minutes from the state at
 * which it began.
 */
public final class Entries implements Iterable<Entry> {
  /** A chunk with more entries is split in two. */
  private static final int CHUNK_MAX = 256;

  /** Adjacent chunks are merged if they have no more entries than this. */
  private static final int CHUNK_JOINED_MAX = 128;

  /** Sorts after every other character. */
  private static final String LAST = Character.toString(Character.MAX_CODE_POINT);

  public static final Entries EMPTY = new Entries(new Chunk[0], 0);

  private final Chunk[] chunks;
  private final int size;

  private Entries(Chunk[] chunks, int size) {
    this.chunks = chunks;
    this.size = size;
  }

  /** Builds a collection from entries that are sorted by key, without duplicates. */
  public static Entries of(List<Entry> sorted) {
    int full = CHUNK_MAX * 3 / 4; // space to grow
    var chunks = new ArrayList<Chunk>();
    for (int at = 0; at < sorted.size(); at += full) {
      chunks.add(new Chunk(sorted.subList(at, Math.min(sorted.size(), at + full)).toArray(Entry[]::new)));
    }
    return new Entries(chunks.toArray(Chunk[]::new), sorted.size());
  }

  public int size() {
    return size;
  }

  public Optional<Entry> find(String key) {
    int chunk = chunkOf(key);
    int at = chunk < 0 ? -1 : search(chunks[chunk].entries, key);
    return at < 0 ? Optional.empty() : Optional.of(chunks[chunk].entries[at]);
  }

  /** Returns a copy in which the entry is added, or replaces the one with its key. */
  public Entries with(Entry entry) {
    int chunk = Math.max(0, chunkOf(entry.key()));
    if (chunks.length == 0) {
      return new Entries(new Chunk[] {new Chunk(new Entry[] {entry})}, 1);
    }
    int at = search(chunks[chunk].entries, entry.key());
    if (at >= 0) {
      Entry[] copy = chunks[chunk].entries.clone();
      copy[at] = entry;
      return new Entries(replaced(chunk, 1, List.<Entry[]>of(copy)), size);
    }
    Entry[] grown = inserted(chunks[chunk].entries, -at - 1, entry);
    List<Entry[]> pieces = grown.length > CHUNK_MAX ? halves(grown) : List.<Entry[]>of(grown);
    return new Entries(replaced(chunk, 1, pieces), size + 1);
  }

  public Entries without(String key) {
    int chunk = chunkOf(key);
    int at = chunk < 0 ? -1 : search(chunks[chunk].entries, key);
    if (at < 0) {
      return this;
    }
    Entry[] shrunk = removed(chunks[chunk].entries, at);
    if (shrunk.length == 0) {
      return new Entries(replaced(chunk, 1, List.of()), size - 1);
    }
    if (chunk + 1 < chunks.length && shrunk.length + chunks[chunk + 1].entries.length <= CHUNK_JOINED_MAX) {
      Entry[] both = joined(shrunk, chunks[chunk + 1].entries);
      return new Entries(replaced(chunk, 2, List.<Entry[]>of(both)), size - 1);
    }
    return new Entries(replaced(chunk, 1, List.<Entry[]>of(shrunk)), size - 1);
  }

  @Override
  public Iterator<Entry> iterator() {
    return new EntryIterator(new Position(0, 0), "", null);
  }

  /** Returns the entries whose keys begin with {@code prefix}, starting at {@code key}. */
  public Iterable<Entry> from(String key, String prefix) {
    return () -> new EntryIterator(positionOf(key), prefix, null);
  }

  /** Like {@link #from(String, String)}, but skips entries that lack the value, except for hash collisions. */
  public Iterable<Entry> from(String key, String prefix, IndexedValue wanted) {
    return () -> new EntryIterator(positionOf(key), prefix, wanted);
  }

  /** Counts the keys from {@code key} on that begin with {@code prefix}, without visiting them. */
  public long count(String key, String prefix) {
    return positionOf(prefix + LAST).rank(chunks) - positionOf(key).rank(chunks);
  }

  private record Position(int chunk, int at) {
    long rank(Chunk[] chunks) {
      long rank = at;
      for (int i = 0; i < chunk; i++) {
        rank += chunks[i].entries.length;
      }
      return rank;
    }
  }

  /** Returns the position of the first entry at or after {@code key}. */
  private Position positionOf(String key) {
    int chunk = Math.max(0, chunkOf(key));
    if (chunks.length == 0) {
      return new Position(0, 0);
    }
    int at = search(chunks[chunk].entries, key);
    return new Position(chunk, at < 0 ? -at - 1 : at);
  }

  /** Returns the last chunk whose first key is at most {@code key}; -1 if there is none. */
  private int chunkOf(String key) {
    Comparator<String> order = Keys.orderFor(key);
    int low = 0;
    int high = chunks.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      if (order.compare(chunks[middle].entries[0].key(), key) <= 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return high;
  }

  /** Returns the same as {@link Arrays#binarySearch}. */
  private static int search(Entry[] chunk, String key) {
    Comparator<String> around = Keys.orderFor(key);
    int low = 0;
    int high = chunk.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = around.compare(chunk[middle].key(), key);
      if (order == 0) {
        return middle;
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -low - 1;
  }

  private Chunk[] replaced(int from, int count, Collection<Entry[]> by) {
    Chunk[] copy = new Chunk[chunks.length - count + by.size()];
    System.arraycopy(chunks, 0, copy, 0, from);
    int at = from;
    for (Entry[] chunk : by) {
      copy[at++] = new Chunk(chunk);
    }
    System.arraycopy(chunks, from + count, copy, at, chunks.length - from - count);
    return copy;
  }

  private static Entry[] inserted(Entry[] chunk, int at, Entry entry) {
    Entry[] copy = Arrays.copyOf(chunk, chunk.length + 1);
    System.arraycopy(chunk, at, copy, at + 1, chunk.length - at);
    copy[at] = entry;
    return copy;
  }

  private static Entry[] removed(Entry[] chunk, int at) {
    Entry[] copy = Arrays.copyOf(chunk, chunk.length - 1);
    System.arraycopy(chunk, at + 1, copy, at, copy.length - at);
    return copy;
  }

  private static Entry[] joined(Entry[] left, Entry[] right) {
    Entry[] copy = Arrays.copyOf(left, left.length + right.length);
    System.arraycopy(right, 0, copy, left.length, right.length);
    return copy;
  }

  private static List<Entry[]> halves(Entry[] chunk) {
    int middle = chunk.length / 2;
    return List.of(Arrays.copyOf(chunk, middle), Arrays.copyOfRange(chunk, middle, chunk.length));
  }

  private final class EntryIterator implements Iterator<Entry> {
    private final String prefix;
    private final @Nullable IndexedValue wanted;
    private int chunk;
    private int at;

    EntryIterator(Position start, String prefix, @Nullable IndexedValue wanted) {
      this.chunk = start.chunk();
      this.at = start.at();
      this.prefix = prefix;
      this.wanted = wanted;
      skipToCandidate();
    }

    @Override
    public boolean hasNext() {
      return chunk < chunks.length && chunks[chunk].entries[at].key().startsWith(prefix);
    }

    @Override
    public Entry next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      Entry entry = chunks[chunk].entries[at++];
      skipToCandidate();
      return entry;
    }

    /** Moves to the next candidate, or to an entry behind the prefix. */
    private void skipToCandidate() {
      while (chunk < chunks.length) {
        if (wanted != null) {
          at = chunks[chunk].candidate(wanted, at);
        }
        if (at < chunks[chunk].entries.length) {
          return;
        }
        chunk++;
        at = 0;
        if (!hasNext()) {
          return;
        }
      }
    }
  }
}
