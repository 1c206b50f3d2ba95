package dev.keelson.orchestrator.cache.query;

import dev.keelson.orchestrator.cache.entry.Entries;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.cache.entry.IndexedValue;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The objects that a request selects.
 *
 * @param prefix of their keys: the resource's, or that of one namespace; ends with a slash
 * @param accepts what labels and fields have to be; called for each object, from any thread
 * @param everything whether {@code accepts} takes all: only then is it known how many objects follow a page
 * @param required a value that all accepted objects have
 */
public record Selection(String prefix, Predicate<Entry> accepts, boolean everything, Optional<IndexedValue> required) {
  public static Selection all(String prefix) {
    return new Selection(prefix, _ -> true, true, Optional.empty());
  }

  public static Selection of(String prefix, Predicate<Entry> accepts) {
    return new Selection(prefix, accepts, false, Optional.empty());
  }

  /** The same, with a value that must follow from {@code accepts}. */
  public Selection requiring(IndexedValue value) {
    return new Selection(prefix, accepts, everything, Optional.of(value));
  }

  /** In key order from {@code key} on: all that are selected, and possibly others. */
  public Iterable<Entry> candidates(Entries entries, String key) {
    return required.map(value -> entries.from(key, prefix, value)).orElseGet(() -> entries.from(key, prefix));
  }

  public boolean selects(Entry entry) {
    return entry.key().startsWith(prefix) && (everything || accepts.test(entry));
  }
}
