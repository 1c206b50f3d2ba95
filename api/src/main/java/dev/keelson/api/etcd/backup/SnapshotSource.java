package dev.keelson.api.etcd.backup;

import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.member.Publisher;
import dev.keelson.raft.Replica;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the state for a snapshot: all writes that the cluster has acknowledged or, without a majority, all that this
 * member has.
 *
 * @param timeout how long to wait for a majority
 */
record SnapshotSource(long selfId, Store store, Replica replica, Duration timeout) {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotSource.class);
  /** The wait if the member can proceed without a majority. Many clients give up after five seconds. */
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

  /** Blocks. Throws if the state may be incomplete. */
  View view() throws InterruptedException {
    if (replica.isAside()) {
      throw refusal(EtcdError.STEPPED_ASIDE.text());
    }
    boolean needsMajority = !replica.isRecovered() || !hasServed();
    if (!catchUp(needsMajority && replica.status().leaderId() != 0 ? timeout : CATCH_UP_TIMEOUT)) {
      if (!replica.isRecovered()) {
        throw refusal(EtcdError.NOT_RECOVERED.text());
      }
      if (!hasServed()) {
        throw refusal("etcdserver: this member does not have the data of its cluster yet: wait until it is ready");
      }
      LOG.warn("saving a snapshot without contact with a majority: other members may have newer writes");
    }
    View view = store.view();
    if (view.revision() == 1 && view.keyCount() > 0) {
      view.close();
      throw refusal(EtcdError.IMPORTING.text());
    }
    return view;
  }

  private boolean catchUp(Duration limit) throws InterruptedException {
    try {
      replica.readBarrier(limit).get();
      return true;
    } catch (ExecutionException noMajority) {
      return false;
    }
  }

  private boolean hasServed() {
    return Publisher.isPublished(store, selfId);
  }

  /** Avoids UNAVAILABLE, which etcd's client may retry without showing the reason. */
  private static StatusRuntimeException refusal(String text) {
    return Status.FAILED_PRECONDITION.withDescription(text).asRuntimeException();
  }
}
