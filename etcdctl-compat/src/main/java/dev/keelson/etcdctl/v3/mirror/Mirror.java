package dev.keelson.etcdctl.v3.mirror;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.api.proto.etcd.WatchCreateRequest;
import dev.keelson.api.proto.etcd.WatchResponse;
import dev.keelson.api.proto.mvcc.Event;
import dev.keelson.base.time.Time;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.v3.client.Client;
import dev.keelson.etcdctl.v3.client.ErrorText;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.kv.KeyRange;
import dev.keelson.etcdctl.v3.watch.ResumingWatch;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Copies all keys of one revision page by page, and then every later change. Runs on the main thread. */
final class Mirror {
  /** The page size of etcd's own mirror. */
  private static final int PAGE_KEYS = 1_000;

  private final Client source;
  private final Client destination;
  private final Prefixes prefixes;
  private final int operationsMax;
  private final Time time;
  private final AtomicLong copied;
  private final Deadline noDeadline;

  Mirror(Client source, Client destination, Prefixes prefixes, int operationsMax, Time time, AtomicLong copied) {
    this.source = source;
    this.destination = destination;
    this.prefixes = prefixes;
    this.operationsMax = operationsMax;
    this.time = time;
    this.copied = copied;
    noDeadline = Deadline.never(time);
  }

  /** Runs until a request fails. */
  void run(long fromRevision) throws RpcException, InterruptedException {
    var next = fromRevision > 0 ? fromRevision : copyAll() + 1;
    var range = KeyRange.prefix(prefixes.source());
    var wanted = WatchCreateRequest.newBuilder()
        .setKey(range.key()).setRangeEnd(range.end()).setStartRevision(next).build();
    new ResumingWatch(source, wanted, time).follow(this::applyEvents);
  }

  /** Copies all keys, and returns the revision at which they were read. */
  private long copyAll() throws RpcException, InterruptedException {
    var range = KeyRange.prefix(prefixes.source());
    var request = RangeRequest.newBuilder().setKey(range.key()).setRangeEnd(range.end()).setLimit(PAGE_KEYS);
    while (true) {
      var page = source.callWithRetry(Rpcs.range(), request.build(), noDeadline);
      if (request.getRevision() == 0) {
        request.setRevision(page.getHeader().getRevision());
      }
      for (var pair : page.getKvsList()) {
        destination.callOnce(Rpcs.put(), put(pair.getKey(), pair.getValue()), noDeadline);
        copied.incrementAndGet();
      }
      if (!page.getMore()) {
        return request.getRevision();
      }
      request.setKey(page.getKvs(page.getKvsCount() - 1).getKey().concat(ByteString.copyFrom(new byte[1])));
    }
  }

  private PutRequest put(ByteString key, ByteString value) {
    return PutRequest.newBuilder().setKey(prefixes.toDestination(key)).setValue(value).build();
  }

  /** Applies the events of each revision in one transaction, unless they exceed the limit of operations. */
  private boolean applyEvents(WatchResponse response) throws InterruptedException {
    if (response.getCanceled()) {
      throw Failure.error(response.getCompactRevision() != 0
          ? "etcdserver: mvcc: required revision has been compacted"
          : response.getCancelReason());
    }
    var batch = new ArrayList<Event>();
    for (var event : response.getEventsList()) {
      var isNext = !batch.isEmpty()
          && batch.getLast().getKv().getModRevision() != event.getKv().getModRevision();
      if (isNext || batch.size() == operationsMax) {
        commit(batch);
        batch.clear();
      }
      batch.add(event);
    }
    commit(batch);
    return true;
  }

  private void commit(List<Event> batch) throws InterruptedException {
    if (batch.isEmpty()) {
      return;
    }
    var changes = TxnRequest.newBuilder();
    batch.forEach(event -> changes.addSuccess(operation(event)));
    try {
      destination.callOnce(Rpcs.txn(), changes.build(), noDeadline);
    } catch (RpcException refused) {
      throw Failure.error(ErrorText.of(refused.status()));
    }
    copied.addAndGet(batch.size());
  }

  private RequestOp operation(Event event) {
    var key = event.getKv().getKey();
    return event.getType() == Event.EventType.DELETE
        ? RequestOp.newBuilder()
            .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(prefixes.toDestination(key))).build()
        : RequestOp.newBuilder().setRequestPut(put(key, event.getKv().getValue())).build();
  }
}
