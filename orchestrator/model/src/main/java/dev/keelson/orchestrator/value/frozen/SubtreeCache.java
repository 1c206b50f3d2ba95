package dev.keelson.orchestrator.value.frozen;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes objects and arrays in one JSON text by their bytes, which is much faster than parsing them. These values
 * are self-delimiting, so matching bytes mean the same value. One parsing call uses an instance.
 */
final class SubtreeCache {
  private static final Interner<Subtree> SUBTREES = new Interner<>(10);
  /** The length of the prefix by which a part is looked up. */
  private static final int BYTES_MIN = 6 * Long.BYTES;
  private static final int BYTES_MAX = 4 << 10;

  /** A tree and its source. */
  static final class Subtree {
    private final byte[] source;
    private final JsonNode tree;

    private Subtree(byte[] source, JsonNode tree) {
      this.source = source;
      this.tree = tree;
    }

    int length() {
      return source.length;
    }

    JsonNode tree() {
      return tree;
    }
  }

  private final byte[] json;
  private final ByteBuffer words;
  private int start;

  SubtreeCache(byte[] json) {
    this.json = json;
    this.words = ByteBuffer.wrap(json);
  }

  @Nullable Subtree at(int offset) {
    start = offset;
    return json.length - offset < BYTES_MIN ? null : SUBTREES.find(hash(offset), this, SubtreeCache::continuesWith);
  }

  void add(int from, int to, JsonNode tree) {
    if (to - from >= BYTES_MIN && to - from <= BYTES_MAX) {
      SUBTREES.add(hash(from), new Subtree(Arrays.copyOfRange(json, from, to), tree));
    }
  }

  private boolean continuesWith(Subtree part) {
    return Arrays.equals(json, start, Math.min(json.length, start + part.length()), part.source, 0, part.length());
  }

  private int hash(int offset) {
    long hash = 0;
    for (int at = offset; at < offset + BYTES_MIN; at += Long.BYTES) {
      hash = (hash + words.getLong(at)) * 0x9e3779b97f4a7c15L;
    }
    return Long.hashCode(hash);
  }
}
