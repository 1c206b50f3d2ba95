package dev.keelson.api.etcd.recipe;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.mvcc.Event;

/**
 * The waiting line for a lock or an election: a key below its name for each lease, ordered by creation. The oldest key
 * holds the lock or leads.
 */
record WaitQueue(ByteString prefix) {
  private static final ByteString SLASH = ByteString.copyFromUtf8("/");
  private static final ByteString AFTER_SLASH = ByteString.copyFromUtf8("0");

  static WaitQueue of(ByteString name) {
    return new WaitQueue(name.concat(SLASH));
  }

  /** Returns the key of a lease, with the ID formatted like Go's {@code %x}. */
  ByteString keyOf(long lease) {
    return prefix.concat(ByteString.copyFromUtf8(Long.toString(lease, 16)));
  }

  /** Returns the exclusive end of the key range. */
  ByteString end() {
    return prefix.substring(0, prefix.size() - 1).concat(AFTER_SLASH);
  }

  RangeRequest first() {
    return all().setSortOrder(RangeRequest.SortOrder.ASCEND).build();
  }

  /** Waits until all keys that were created before that revision are deleted. */
  void waitFor(Client client, long revision) throws InterruptedException {
    var lastBefore = all().setSortOrder(RangeRequest.SortOrder.DESCEND).setMaxCreateRevision(revision - 1).build();
    while (true) {
      var found = client.range(lastBefore);
      if (found.getKvsCount() == 0) {
        return;
      }
      waitForDeletion(client, found.getKvs(0).getKey(), found.getHeader().getRevision());
    }
  }

  private static void waitForDeletion(Client client, ByteString key, long revision) throws InterruptedException {
    try (var events = client.watch(key, ByteString.EMPTY, revision)) {
      while (events.next().getEventsList().stream().noneMatch(event -> event.getType() == Event.EventType.DELETE)) {
        // The key was only updated.
      }
    }
  }

  private RangeRequest.Builder all() {
    return RangeRequest.newBuilder()
        .setKey(prefix)
        .setRangeEnd(end())
        .setSortTarget(RangeRequest.SortTarget.CREATE)
        .setLimit(1);
  }
}
