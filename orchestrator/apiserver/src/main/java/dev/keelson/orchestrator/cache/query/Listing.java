package dev.keelson.orchestrator.cache.query;

import dev.keelson.orchestrator.cache.entry.Entry;
import java.util.OptionalLong;

/**
 * The result of a list, or one page of it.
 *
 * @param revision the revision of the snapshot, the same on all pages of a list
 * @param continueToken the token for the next page; empty on the last one
 * @param remaining how many objects follow this page, where that is known
 * @param items the objects in key order, found lazily and the same in each iteration. If they come from the store,
 *     iterating may throw a {@code Refusal} when the store does not respond
 */
public record Listing(long revision, String continueToken, OptionalLong remaining, Iterable<Entry> items) {
  public static Listing whole(long revision, Iterable<Entry> items) {
    return new Listing(revision, "", OptionalLong.empty(), items);
  }
}
