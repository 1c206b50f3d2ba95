package dev.keelson.orchestrator.cache.entry;

/**
 * The value of a selectable field, by which lists and watches find their objects without looking at all others.
 *
 * @param field {@link #NAME}, or one of {@link Entry#fields}
 */
public record IndexedValue(String field, String value) {
  public static final String NAME = "metadata.name";

  public static IndexedValue of(String field, Entry entry) {
    return new IndexedValue(field, field.equals(NAME) ? entry.name() : entry.fields().getOrDefault(field, ""));
  }
}
