package dev.keelson.store.v2.tree;

import dev.keelson.store.v2.Action;
import dev.keelson.store.v2.TreeCommand;
import dev.keelson.store.v2.TreePath;
import dev.keelson.store.v2.TreeReply;
import java.util.OptionalLong;

/** Removes expired nodes on the applying thread, ordered by expiration and then by path. */
final class Sweeper {
  private final TreeDraft draft;
  private final TreeCommand.Sync sync;
  private OptionalLong nextExpiration = OptionalLong.empty();
  private int expired;

  private Sweeper(TreeDraft draft, TreeCommand.Sync sync) {
    this.draft = draft;
    this.sync = sync;
  }

  static TreeReply sweep(TreeDraft draft, TreeCommand.Sync sync, ExpiryFloor floor) {
    var sweeper = new Sweeper(draft, sync);
    draft.rows().walk(TreeRowKey.ttlStart(floor.nanos()), TreeRowKey.ttlEnd(), (ttl, _) -> sweeper.expireIfDue(ttl));
    floor.swept(Math.min(sync.cutoffNanos(), sweeper.nextExpiration.orElse(Long.MAX_VALUE)));
    return new TreeReply.Swept(draft.index(), sweeper.expired, sweeper.nextExpiration);
  }

  /** Removes the node of this TTL row if it has expired. Returns whether to continue. */
  private boolean expireIfDue(byte[] ttl) {
    TreePath path = TreeRowKey.ttlPath(ttl);
    long expirationNanos = TreeRowKey.ttlExpiration(ttl);
    NodeRow row = draft.nodes().get(path);
    if (row == null || row.expirationNanos() != expirationNanos) {
      return true; // this entry has already removed the node or changed its TTL
    }
    if (expired == sync.nodesMax() || expirationNanos > sync.cutoffNanos()) {
      nextExpiration = OptionalLong.of(expirationNanos);
      return false;
    }
    Remover.remove(draft, Action.EXPIRE, path, row, sync.cutoffNanos());
    expired++;
    return true;
  }
}
