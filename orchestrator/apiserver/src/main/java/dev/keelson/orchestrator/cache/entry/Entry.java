package dev.keelson.orchestrator.cache.entry;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.ManagedFieldsStripper;
import dev.keelson.orchestrator.value.frozen.FrozenTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One version of one object: its JSON including {@code metadata.resourceVersion}, and the values that selectors need.
 * Readers in this process share its parsed tree, which it holds weakly. Thread-safe: only its caches and its
 * compression change.
 */
public final class Entry {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final String key;
  private final long revision;
  private final int length;
  private final int revisionAt;
  private final Map<String, String> labels;
  private final Map<String, String> fields;

  /** If present, {@code text} is a delta against it. Other entries share it. */
  private final byte @Nullable [] base;
  /** The JSON; as a delta or once it is {@link EntryCompression}, fewer bytes than {@code length}. */
  private volatile byte[] text;

  private volatile @Nullable WeakReference<ObjectNode> shared;
  private volatile @Nullable SoftReference<byte[]> message;

  /** The length of {@code message}, which outlives the soft reference; 0 before the first encoding. */
  private volatile int messageLength;

  /** @param revisionAt where in {@code bytes} the revision's digits begin */
  Entry(
      String key, long revision, byte[] bytes, int revisionAt, Map<String, String> labels, Map<String, String> fields) {
    this.key = key;
    this.revision = revision;
    this.text = bytes;
    this.length = bytes.length;
    this.revisionAt = revisionAt;
    this.labels = labels;
    this.fields = fields;
    this.base = null;
  }

  private Entry(Entry whole, byte[] base, byte[] delta) {
    this.key = whole.key;
    this.revision = whole.revision;
    this.text = delta;
    this.length = whole.length;
    this.revisionAt = whole.revisionAt;
    this.labels = whole.labels;
    this.fields = whole.fields;
    this.base = base;
    this.shared = whole.shared;
  }

  public String key() {
    return key;
  }

  /** Returns the key's last part, which is the object's name. */
  public String name() {
    return key.substring(key.lastIndexOf('/') + 1);
  }

  public long revision() {
    return revision;
  }

  /** Returns the object's JSON, which the caller must not modify. */
  public byte[] bytes() {
    byte[] held = text;
    if (base != null) {
      return DeltaBase.applyDelta(base, held, length);
    }
    return held.length == length ? held : EntryCompression.decompress(held, length);
  }

  /** Returns the length of the JSON in bytes. */
  public int length() {
    return length;
  }

  /** Compresses a large object that has not changed for a while, which makes reading it slower. */
  public void compress() {
    if (length >= EntryCompression.BYTES_MIN && text.length == length) {
      text = EntryCompression.compress(text);
    }
  }

  /**
   * Returns the object in another format, such as protobuf; the caller must not modify it. Many clients read the same
   * objects within minutes, so it is cached until memory is short.
   *
   * @param encoder converts the JSON; must always return the same result
   */
  public byte[] message(UnaryOperator<byte[]> encoder) {
    SoftReference<byte[]> kept = message;
    byte[] known = kept == null ? null : kept.get();
    if (known == null) {
      known = encoder.apply(bytes());
      message = new SoftReference<>(known); // a race encodes twice, nothing else
      messageLength = known.length;
    }
    return known;
  }

  /** Returns the length of {@link #message}, cached so that sizing a list does not touch each message. */
  public int messageLength(UnaryOperator<byte[]> encoder) {
    int known = messageLength;
    return known > 0 ? known : message(encoder).length;
  }

  public Map<String, String> labels() {
    return labels;
  }

  /** Returns the result of the kind's {@link FieldReader}. Name and namespace are only in the key. */
  public Map<String, String> fields() {
    return fields;
  }

  /** Returns a copy with the fields that {@code reader} finds in it. */
  Entry withFields(FieldReader reader) {
    var entry = new Entry(key, revision, bytes(), revisionAt, labels, Map.copyOf(reader.fields(shared())));
    entry.shared = shared;
    return entry;
  }

  /** Returns a copy that is stored as a delta; empty if it is not similar to {@code other}. */
  Optional<Entry> asDeltaOf(DeltaBase other) {
    return other.delta(bytes()).map(delta -> new Entry(this, other.bytes(), delta));
  }

  /** Returns a frozen tree without managedFields. It is parsed only if no other reader still holds it. */
  public ObjectNode shared() {
    WeakReference<ObjectNode> kept = shared;
    ObjectNode known = kept == null ? null : kept.get();
    if (known == null) {
      known = FrozenTrees.parse(ManagedFieldsStripper.stripObject(bytes()));
      shared = new WeakReference<>(known); // a race parses twice, nothing else
    }
    return known;
  }

  /** Returns the tree of {@link #shared} if it is still in memory. */
  public Optional<ObjectNode> parsed() {
    return Optional.ofNullable(shared).map(WeakReference::get);
  }

  /** Parses the complete object into a frozen tree. */
  public ObjectNode fullTree() {
    return FrozenTrees.parse(bytes());
  }

  /** Parses the complete object into a mutable tree. */
  public ObjectNode tree() {
    try {
      return (ObjectNode) JSON.readTree(bytes());
    } catch (IOException impossible) {
      throw new UncheckedIOException("an entry that was read before cannot be read", impossible);
    }
  }

  /** Returns a copy with another revision in its JSON, for a deletion. */
  public Entry withRevision(long otherRevision) {
    byte[] digits = Long.toString(otherRevision).getBytes(StandardCharsets.US_ASCII);
    byte[] bytes = bytes();
    int tail = revisionAt + Long.toString(revision).length();
    byte[] spliced = Arrays.copyOf(bytes, bytes.length - (tail - revisionAt) + digits.length);
    System.arraycopy(digits, 0, spliced, revisionAt, digits.length);
    System.arraycopy(bytes, tail, spliced, revisionAt + digits.length, bytes.length - tail);
    return new Entry(key, otherRevision, spliced, revisionAt, labels, fields);
  }

  @Override
  public String toString() {
    return key + "@" + revision;
  }
}
