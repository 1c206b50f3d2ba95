package dev.keelson.store;

import dev.keelson.store.auth.AuthState;
import dev.keelson.store.model.Commit;
import dev.keelson.store.v2.TreeChange;
import java.util.List;
import java.util.OptionalLong;

/** Is notified of changes on the applying thread, after readers can see them. Must not block. */
public interface CommitListener {
  /** Receives commits of consecutive revisions, in order. */
  default void committed(List<Commit> commits) {}

  /**
   * The whole state was replaced by a snapshot. Commits in between were not announced: they are in history, as far as
   * it has not been compacted.
   */
  void replaced(long revision, long compactedTo);

  /** History below {@code revision} is no longer readable. */
  default void compacted(long revision) {}

  /** A lease was granted; the arguments are as in the command. */
  default void leaseGranted(long id, long ttlSeconds) {}

  default void leaseRevoked(long id) {}

  /** A member was added, removed, or has new URLs. */
  default void membersChanged() {}

  /** {@link Store#format} is higher now. */
  default void formatRaised() {}

  default void authChanged(AuthState now) {}

  /**
   * The v2 API's tree has changed at consecutive indexes.
   *
   * @param firstExpiration the earliest expiration time that these changes have set
   */
  default void treeChanged(List<TreeChange> changes, OptionalLong firstExpiration) {}
}
