package dev.keelson.raft.proposal;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;

/**
 * The chunks that were appended in the current term, so that none is appended twice. Only the replica's loop calls it.
 *
 * <p>A follower sends no new chunk while the result of one is unknown, so it is enough to remember the last few of each
 * member.
 */
final class AppendedChunks {
  private final Map<Long, LinkedHashSet<Long>> byOrigin = new HashMap<>();
  private long term;

  /** Forgets all chunks when the term changes, because their term alone then gets them refused. */
  void setTerm(long current) {
    if (current != term) {
      term = current;
      byOrigin.clear();
    }
  }

  /** Records a chunk. Returns false for a duplicate. */
  boolean remember(Chunk chunk) {
    LinkedHashSet<Long> numbers = byOrigin.computeIfAbsent(chunk.origin(), _ -> new LinkedHashSet<>());
    if (!numbers.add(chunk.number())) {
      return false;
    }
    if (numbers.size() > Limits.CHUNKS_REMEMBERED) {
      numbers.removeFirst();
    }
    return true;
  }

  void forget(Chunk chunk) {
    byOrigin.getOrDefault(chunk.origin(), new LinkedHashSet<>()).remove(chunk.number());
  }
}
