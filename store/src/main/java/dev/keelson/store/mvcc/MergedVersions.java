package dev.keelson.store.mvcc;

import org.jspecify.annotations.Nullable;

/**
 * Merges the current versions that are old enough with superseded versions, in key order. No key is in both.
 *
 * <p>Neither side searches ahead of the other: if it had nothing to contribute, each page would read it to the end.
 */
final class MergedVersions implements Versions {
  private final CurrentVersions current;
  private final SupersededVersions superseded;
  private final long revision;
  /** The next current version, which may be newer than the revision. */
  private @Nullable Version nextCurrent;

  MergedVersions(CurrentVersions current, SupersededVersions superseded, long revision) {
    this.current = current;
    this.superseded = superseded;
    this.revision = revision;
    nextCurrent = current.next();
  }

  @Override
  public @Nullable Version next() {
    while (true) {
      Version candidate = nextCurrent;
      Version older = superseded.nextUpTo(candidate == null ? null : candidate.key());
      if (older != null || candidate == null) {
        return older;
      }
      nextCurrent = current.next();
      if (candidate.modRevision() <= revision) {
        return candidate;
      }
    }
  }

  @Override
  public void close() {
    current.close();
    superseded.close();
  }
}
