package dev.keelson.orchestrator.cache.query;

import dev.keelson.orchestrator.cache.entry.Entries;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.cache.entry.IndexedValue;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The objects that a request selects.
 *
 * @param prefix the key prefix of the resource or of one namespace; ends with a slash
 * @param accepts the label and field selectors; called for each object, from any thread
 * @param everything whether {@code accepts} matches all objects; only then is it known how many objects follow a page
 * @param required a value that all accepted objects have
 */
public record Selection(String prefix, Predicate<Entry> accepts, boolean everything, Optional<IndexedValue> required) {
  public static Selection all(String prefix) {
    return new Selection(prefix, _ -> true, true, Optional.empty());
  }

  public static Selection of(String prefix, Predicate<Entry> accepts) {
    return new Selection(prefix, accepts, false, Optional.empty());
  }

  /** Returns a copy with an indexed value, which every object that {@code accepts} matches must have. */
  public Selection requiring(IndexedValue value) {
    return new Selection(prefix, accepts, everything, Optional.of(value));
  }

  /** Returns the selected entries, and possibly others, in key order from {@code key} on. */
  public Iterable<Entry> candidates(Entries entries, String key) {
    return required.map(value -> entries.from(key, prefix, value)).orElseGet(() -> entries.from(key, prefix));
  }

  public boolean selects(Entry entry) {
    return entry.key().startsWith(prefix) && (everything || accepts.test(entry));
  }
}
