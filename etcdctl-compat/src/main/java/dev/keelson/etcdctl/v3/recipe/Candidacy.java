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
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.grpc.StatusCode;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.time.Time;
import dev.keelson.etcdctl.v3.client.Client;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.kv.KeyRange;
import dev.keelson.etcdctl.v3.session.Words;
import dev.keelson.etcdctl.v3.watch.Watching;
import java.time.Duration;

/** A candidate for a lock or election: its own key below the name, bound to a lease. */
final class Candidacy {
  /** How long to try to delete our key. If no endpoint responds, the lease expires. */
  private static final Duration RELEASE_PATIENCE = Duration.ofSeconds(5);

  private final Client client;
  private final Time time;
  private final Deadline never;
  private final KeyRange name;
  private final long lease;
  private final ByteString key;
  private long createRevision;

  Candidacy(Client client, String name, long lease, Time time) {
    this.client = client;
    this.time = time;
    this.lease = lease;
    this.name = KeyRange.prefix(name + "/");
    never = Deadline.never(time);
    key = Words.bytes(name + "/" + Long.toHexString(lease));
  }

  String key() {
    return Words.text(key);
  }

  long createRevision() {
    return createRevision;
  }

  /** Creates our key, and waits until all older ones are deleted. */
  void acquire(String value) throws RpcException, InterruptedException {
    createRevision = standInLine(value);
    while (true) {
      var before = oneBefore();
      if (before.getKvsCount() == 0) {
        return;
      }
      awaitDeletion(before.getKvs(0).getKey(), before.getHeader().getRevision());
    }
  }

  /** Puts our key unless it is there, from an attempt whose answer was lost. */
  private long standInLine(String value) throws RpcException, InterruptedException {
    var absent = Compare.newBuilder()
        .setKey(key).setTarget(CompareTarget.CREATE).setResult(CompareResult.EQUAL).setCreateRevision(0);
    var put = PutRequest.newBuilder().setKey(key).setValue(Words.bytes(value)).setLease(lease);
    var get = RangeRequest.newBuilder().setKey(key);
    var answer = client.once(Rpcs.txn(), TxnRequest.newBuilder()
        .addCompare(absent)
        .addSuccess(RequestOp.newBuilder().setRequestPut(put))
        .addFailure(RequestOp.newBuilder().setRequestRange(get))
        .build(), never);
    return answer.getSucceeded()
        ? answer.getHeader().getRevision()
        : answer.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
  }

  /** The youngest of those that are older than we are. */
  private RangeResponse oneBefore() throws RpcException, InterruptedException {
    return client.ask(Rpcs.range(), RangeRequest.newBuilder()
        .setKey(name.key())
        .setRangeEnd(name.end())
        .setSortTarget(SortTarget.CREATE)
        .setSortOrder(SortOrder.DESCEND)
        .setLimit(1)
        .setMaxCreateRevision(createRevision - 1)
        .build(), never);
  }

  private void awaitDeletion(ByteString other, long revision) throws RpcException, InterruptedException {
    var wanted = WatchCreateRequest.newBuilder().setKey(other).setStartRevision(revision).build();
    new Watching(client, wanted, time).follow(response ->
        response.getEventsList().stream().noneMatch(event -> event.getType() == Event.EventType.DELETE));
  }

  /** Our own key as it is now. */
  RangeResponse own() throws RpcException, InterruptedException {
    var answer = client.ask(Rpcs.range(), RangeRequest.newBuilder().setKey(key).build(), never);
    if (answer.getKvsCount() == 0) {
      throw new RpcException(StatusCode.ABORTED, "the lease expired while waiting for the lock or election");
    }
    return answer;
  }

  /** Deletes our key, so that the next candidate can continue. */
  void release() throws RpcException, InterruptedException {
    client.once(Rpcs.deleteRange(), DeleteRangeRequest.newBuilder().setKey(key).build(),
        Deadline.after(RELEASE_PATIENCE, time));
  }
}
