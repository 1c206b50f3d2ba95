package dev.keelson.etcdctl.v3.recipe;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.Compare;
import dev.keelson.api.proto.etcd.Compare.CompareResult;
import dev.keelson.api.proto.etcd.Compare.CompareTarget;
import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RangeRequest.SortOrder;
import dev.keelson.api.proto.etcd.RangeRequest.SortTarget;
import dev.keelson.api.proto.etcd.RangeResponse;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.api.proto.etcd.WatchCreateRequest;
import dev.keelson.api.proto.mvcc.Event;
import dev.keelson.base.time.Time;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.grpc.StatusCode;
import dev.keelson.etcdctl.terminal.Handover;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.v3.client.Client;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.kv.KeyRange;
import dev.keelson.etcdctl.v3.session.Session;
import dev.keelson.etcdctl.v3.session.Words;
import dev.keelson.etcdctl.v3.watch.ResumingWatch;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A candidate for a lock or election, whose key NAME/LEASE is bound to a lease. Only the main thread uses it. */
final class Candidacy {
  /**
   * The timeout for deleting our key, which may include a cold TLS handshake. If it passes, the key stays until the
   * lease expires.
   */
  private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(15);

  private final Client client;
  private final Time time;
  private final Deadline noDeadline;
  private final KeyRange name;
  private final Handover handover;
  private final long ttlSeconds;
  private HeldLease lease;
  private long createRevision;
  /** Our key, if it was the oldest as soon as it was created. */
  private @Nullable RangeResponse uncontended;

  /** Obtains a lease, and starts renewing it. */
  Candidacy(Session session, String name, long ttlSeconds) throws RpcException, InterruptedException {
    client = session.client();
    time = session.terminal().time();
    handover = session.handover();
    this.name = KeyRange.prefix(name + "/");
    this.ttlSeconds = ttlSeconds;
    noDeadline = Deadline.never(time);
    lease = HeldLease.grant(client, ttlSeconds, time);
  }

  /** Returns the request for the oldest key, whose owner holds the lock or leads. */
  static RangeRequest oldest(KeyRange name) {
    return RangeRequest.newBuilder()
        .setKey(name.key()).setRangeEnd(name.end())
        .setSortTarget(SortTarget.CREATE).setSortOrder(SortOrder.ASCEND).setLimit(1)
        .build();
  }

  ByteString key() {
    return name.key().concat(Words.bytes(Long.toHexString(lease.id())));
  }

  Optional<RangeResponse> uncontended() {
    return Optional.ofNullable(uncontended);
  }

  /** Creates our key, waits until all older ones are deleted, and returns it. */
  RangeResponse acquire(String value) throws RpcException, InterruptedException {
    var hasKey = handover.calls().contains("KV/Txn");
    if (hasKey) {
      putOwnKey(value); // only replays the response that etcdctl-quick received
    }
    // A lease that was granted before Java started may have expired since. That only costs our place in the queue.
    if (handover.holdsSignals() && !lease.awaitRenewal()) {
      hasKey = false;
      uncontended = null;
      lease = HeldLease.grant(client, ttlSeconds, time);
    }
    if (!hasKey) {
      putOwnKey(value);
    }
    while (uncontended == null) {
      var before = predecessor();
      if (before.getKvsCount() == 0) {
        break;
      }
      awaitDeletion(before.getKvs(0).getKey(), before.getHeader().getRevision());
    }
    return readOwnKey();
  }

  /** Puts our key, unless an attempt whose response was lost has done so. recipe.c sends the same request. */
  private void putOwnKey(String value) throws RpcException, InterruptedException {
    var key = key();
    var absent = Compare.newBuilder()
        .setKey(key).setTarget(CompareTarget.CREATE).setResult(CompareResult.EQUAL).setCreateRevision(0);
    var put = PutRequest.newBuilder().setKey(key).setValue(Words.bytes(value)).setLease(lease.id());
    var get = RangeRequest.newBuilder().setKey(key);
    var result = client.callOnce(Rpcs.txn(), TxnRequest.newBuilder()
        .addCompare(absent)
        .addSuccess(RequestOp.newBuilder().setRequestPut(put))
        .addSuccess(RequestOp.newBuilder().setRequestRange(oldest(name)))
        .addFailure(RequestOp.newBuilder().setRequestRange(get))
        .build(), noDeadline);
    var read = result.getResponsesList().getLast().getResponseRange();
    createRevision = result.getSucceeded() ? result.getHeader().getRevision() : read.getKvs(0).getCreateRevision();
    if (result.getSucceeded() && read.getKvs(0).getKey().equals(key)) {
      uncontended = read.toBuilder().setHeader(result.getHeader()).build();
    }
  }

  /** Reads our predecessor, which is the newest key that is older than ours. */
  private RangeResponse predecessor() throws RpcException, InterruptedException {
    return client.callWithRetry(Rpcs.range(), RangeRequest.newBuilder()
        .setKey(name.key())
        .setRangeEnd(name.end())
        .setSortTarget(SortTarget.CREATE)
        .setSortOrder(SortOrder.DESCEND)
        .setLimit(1)
        .setMaxCreateRevision(createRevision - 1)
        .build(), noDeadline);
  }

  private void awaitDeletion(ByteString other, long revision) throws RpcException, InterruptedException {
    var wanted = WatchCreateRequest.newBuilder().setKey(other).setStartRevision(revision).build();
    new ResumingWatch(client, wanted, time).follow(response ->
        response.getEventsList().stream().noneMatch(event -> event.getType() == Event.EventType.DELETE));
  }

  /** Reads our key. Throws if it has expired during the wait, because another client may then hold the lock. */
  private RangeResponse readOwnKey() throws RpcException, InterruptedException {
    var result = client.callWithRetry(Rpcs.range(), RangeRequest.newBuilder().setKey(key()).build(), noDeadline);
    if (result.getKvsCount() == 0) {
      throw new RpcException(StatusCode.ABORTED, "the lease expired while waiting for the lock or election");
    }
    return result;
  }

  /** Blocks until the lease is lost. */
  void awaitLoss() throws InterruptedException {
    lease.awaitLoss();
  }

  /** Deletes our key, so that the next candidate can continue. */
  void release() throws RpcException, InterruptedException {
    client.callOnce(Rpcs.deleteRange(), DeleteRangeRequest.newBuilder().setKey(key()).build(),
        Deadline.after(RELEASE_TIMEOUT, time));
  }
}
