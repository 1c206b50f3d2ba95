package dev.keelson.store.model;

import java.util.List;

/**
 * All events of one revision, in the order of their sub-revisions.
 *
 * @param spilled true when the commit was too large to hold ({@code Limits.COMMIT_EVENTS_HELD_MAX}): {@code events} is
 *     then empty and must be read from history
 */
public record Commit(long revision, List<Event> events, boolean spilled) {
  public Commit {
    events = List.copyOf(events);
  }
}
