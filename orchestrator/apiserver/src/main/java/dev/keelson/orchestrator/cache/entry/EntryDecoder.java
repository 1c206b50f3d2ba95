package dev.keelson.orchestrator.cache.entry;

import dev.keelson.orchestrator.storage.Stored;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Creates entries from stored objects, once for each change, without encoding the JSON again. Thread-safe. */
public final class EntryDecoder {
  private static final int BASES = 64;
  private static final int SAMPLED_ONE_IN = 16;

  private final FieldReader fields;
  private final UnaryOperator<byte[]> toJson;
  /** The delta bases, indexed by the hash of {@code generateName}, which the objects of a template share. */
  private final AtomicReferenceArray<@Nullable DeltaBase> bases = new AtomicReferenceArray<>(BASES);

  /** Creates a decoder for one kind; {@code toJson} converts the stored JSON to what is cached. */
  public EntryDecoder(FieldReader fields, UnaryOperator<byte[]> toJson) {
    this.fields = fields;
    this.toJson = toJson;
  }

  /** Creates a decoder that caches the stored JSON as it is. */
  public EntryDecoder(FieldReader fields) {
    this(fields, json -> json);
  }

  /** Throws {@link UnreadableObjectException} when the bytes are not an object of Kubernetes. */
  public Entry decode(Stored stored) {
    try {
      MetadataScan scan = MetadataScan.of(toJson.apply(stored.value()));
      Entry entry = scan.entry(stored.key(), stored.revision());
      return deltaEncode(fields.equals(FieldReader.NONE) ? entry : entry.withFields(fields), scan.generateName());
    } catch (UncheckedIOException | IllegalArgumentException broken) {
      throw new UnreadableObjectException(stored.toString(), broken);
    }
  }

  /** Stores the entry as a delta against an earlier object of its template, or else may make it the next base. */
  private Entry deltaEncode(Entry entry, String generateName) {
    if (entry.length() < DeltaBase.BYTES_MIN || entry.length() > DeltaBase.BYTES_MAX) {
      return entry;
    }
    int slot = Math.floorMod(generateName.hashCode(), BASES);
    Optional<Entry> delta = Optional.ofNullable(bases.get(slot)).flatMap(entry::asDeltaOf);
    if (delta.isEmpty() && (!generateName.isEmpty() || isSampled(entry))) {
      bases.set(slot, new DeltaBase(entry.bytes()));
    }
    return delta.orElse(entry);
  }

  /** Samples the objects without a template that become bases: they often all differ, and indexing costs time. */
  private static boolean isSampled(Entry entry) {
    return (entry.key().hashCode() + entry.revision()) % SAMPLED_ONE_IN == 0;
  }
}
