package dev.keelson.store.mvcc;

import org.jspecify.annotations.Nullable;

/**
 * Lists the keys as they were at a past revision, in key order. A key that has not changed since then comes from the
 * current versions, and any other key from the superseded versions.
 *
 * <p>Each source is read only as far as the other one. Otherwise, a source without a matching key would be read to its
 * end for every page.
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
