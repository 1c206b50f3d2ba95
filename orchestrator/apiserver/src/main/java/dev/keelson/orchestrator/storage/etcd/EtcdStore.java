package dev.keelson.orchestrator.storage.etcd;

import dev.keelson.api.proto.etcd.CompactionRequest;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.LeaseGrantRequest;
import dev.keelson.api.proto.etcd.LeaseGrpc;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RangeResponse;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.orchestrator.storage.Attachment;
import dev.keelson.orchestrator.storage.GetResult;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.PageQuery;
import dev.keelson.orchestrator.storage.PageResult;
import dev.keelson.orchestrator.storage.SharedLeases;
import dev.keelson.orchestrator.storage.StoreRefusals;
import dev.keelson.orchestrator.storage.StoreWatch;
import dev.keelson.orchestrator.storage.Swap;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;

/** An {@link ObjectStore} on an external etcd cluster, over gRPC. Thread-safe; calls block. */
public final class EtcdStore implements ObjectStore {
  /** A key that does not exist: only the revision in the response header is of interest. */
  private static final String REVISION_PROBE = "/registry/health";

  private final EtcdChannel channel;
  private final SharedLeases leases;
  private final EtcdSpace space;

  private EtcdStore(EtcdChannel channel, InstantSource time) {
    this.channel = channel;
    this.leases = new SharedLeases(this::grant, time);
    this.space = new EtcdSpace(channel, time);
  }

  /** Connects in the background; calls wait for it. */
  public static EtcdStore open(EtcdEndpoints endpoints, InstantSource time) throws IOException {
    return new EtcdStore(EtcdChannel.open(endpoints, time), time);
  }

  @Override
  public GetResult get(String key) {
    RangeResponse range = read(EtcdMessages.get(key));
    return new GetResult(EtcdMessages.first(range.getKvsList()), range.getHeader().getRevision());
  }

  @Override
  public OptionalLong create(String key, byte[] value, long ttlSeconds) {
    return switch (replace(key, value, 0, ttlSeconds)) {
      case Swap.Succeeded(long revision) -> OptionalLong.of(revision);
      case Swap.Conflict _ -> OptionalLong.empty();
    };
  }

  @Override
  public Swap replace(String key, byte[] value, long expectedRevision, long ttlSeconds, List<Attachment> attachments) {
    var put = EtcdMessages.put(key, value, leases.lease(ttlSeconds));
    return swap(EtcdMessages.swap(key, expectedRevision, put, attachments));
  }

  @Override
  public Swap delete(String key, long expectedRevision, List<Attachment> attachments) {
    return swap(EtcdMessages.swap(key, expectedRevision, EtcdMessages.delete(key), attachments));
  }

  @Override
  public void deleteRange(String from, String to) {
    try {
      channel.callWithRetries(KVGrpc.getDeleteRangeMethod(), EtcdMessages.deleteRange(from, to));
    } catch (StatusRuntimeException refused) {
      throw StoreRefusals.of(refused.getStatus());
    }
  }

  @Override
  public boolean hasSpareQuota(int bytes) {
    return space.hasSpareQuota(bytes);
  }

  @Override
  public OptionalLong quotaBytes() {
    return space.quotaBytes();
  }

  @Override
  public PageResult page(PageQuery query) {
    try {
      return EtcdMessages.page(channel.callWithRetries(KVGrpc.getRangeMethod(), EtcdMessages.page(query)));
    } catch (StatusRuntimeException refused) {
      if (StoreRefusals.isCompacted(refused.getStatus())) {
        return new PageResult.Compacted();
      }
      if (StoreRefusals.isFuture(refused.getStatus())) {
        return new PageResult.Future();
      }
      throw StoreRefusals.of(refused.getStatus());
    }
  }

  @Override
  public long count(String prefix) {
    return read(EtcdMessages.count(prefix)).getCount();
  }

  @Override
  public long currentRevision() {
    return read(EtcdMessages.get(REVISION_PROBE)).getHeader().getRevision();
  }

  @Override
  public StoreWatch watch(String prefix, long fromRevision) {
    return EtcdWatch.start(channel, prefix, fromRevision);
  }

  @Override
  public boolean confirmsProgress() {
    try {
      return channel.confirmsProgress();
    } catch (StatusRuntimeException refused) {
      throw StoreRefusals.of(refused.getStatus());
    }
  }

  @Override
  public void compact(long revision) {
    try {
      channel.callWithRetries(KVGrpc.getCompactMethod(), CompactionRequest.newBuilder().setRevision(revision).build());
    } catch (StatusRuntimeException refused) {
      if (!StoreRefusals.isCompacted(refused.getStatus())) {
        throw StoreRefusals.of(refused.getStatus());
      }
    }
  }

  @Override
  public void close() {
    channel.close();
  }

  private Swap swap(TxnRequest request) {
    try {
      return EtcdMessages.swap(channel.callOnce(KVGrpc.getTxnMethod(), request));
    } catch (StatusRuntimeException refused) {
      throw StoreRefusals.of(refused.getStatus());
    }
  }

  private RangeResponse read(RangeRequest request) {
    try {
      return channel.callWithRetries(KVGrpc.getRangeMethod(), request);
    } catch (StatusRuntimeException refused) {
      throw StoreRefusals.of(refused.getStatus());
    }
  }

  private long grant(long seconds) {
    try {
      return channel.callOnce(LeaseGrpc.getLeaseGrantMethod(), LeaseGrantRequest.newBuilder().setTTL(seconds).build())
          .getID();
    } catch (StatusRuntimeException refused) {
      throw StoreRefusals.of(refused.getStatus());
    }
  }
}
