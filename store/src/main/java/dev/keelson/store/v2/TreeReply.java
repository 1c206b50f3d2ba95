package dev.keelson.store.v2;

import java.util.OptionalLong;

/** The result of a read or a command of the v2 tree. {@code index} is the tree's index after it. */
public sealed interface TreeReply {
  long index();

  record Succeeded(long index, TreeEvent event) implements TreeReply {}

  /** The content of a directory that is too large for a response. The caller must close the cursor. */
  record Listed(long index, TreeCursor cursor) implements TreeReply {}

  record Refused(TreeRefusal refusal) implements TreeReply {
    @Override
    public long index() {
      return refusal.index();
    }
  }

  /**
   * The result of a {@link TreeCommand.Sync}.
   *
   * @param nextExpiration the earliest expiration of the remaining nodes; before the cutoff if too many were due
   */
  record Swept(long index, int expired, OptionalLong nextExpiration) implements TreeReply {}
}
