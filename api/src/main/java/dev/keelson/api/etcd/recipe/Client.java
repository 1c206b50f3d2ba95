package dev.keelson.api.etcd.recipe;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.Compare;
import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.LeaseGrantRequest;
import dev.keelson.api.proto.etcd.LeaseGrpc;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RangeResponse;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.api.proto.etcd.TxnResponse;
import dev.keelson.serving.grpc.InProcessCalls;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.ExecutionException;

/** Calls this member's own services on behalf of a client, with the client's permissions. Blocks the call's thread. */
final class Client {
  /** The TTL that etcd uses for a lock or candidate without a lease. */
  private static final long LEASE_SECONDS = 60;

  private final InProcessCalls services;
  private final Metadata headers;
  private final Attributes attributes;

  Client(InProcessCalls services, Metadata headers, Attributes attributes) {
    this.services = services;
    this.headers = headers;
    this.attributes = attributes;
  }

  RangeResponse range(RangeRequest request) throws InterruptedException {
    return call(KVGrpc.getRangeMethod(), request);
  }

  TxnResponse txn(TxnRequest request) throws InterruptedException {
    return call(KVGrpc.getTxnMethod(), request);
  }

  /** Deletes a key without waiting for the result, when the client has disconnected. */
  void deleteAsync(ByteString key) {
    var _ = services.callUnary(
        KVGrpc.getDeleteRangeMethod(), DeleteRangeRequest.newBuilder().setKey(key).build(), headers, attributes);
  }

  /** Returns the given lease, or a new one that is not renewed. */
  long leaseOrGrant(long lease) throws InterruptedException {
    return lease != 0
        ? lease
        : call(LeaseGrpc.getLeaseGrantMethod(), LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build()).getID();
  }

  /** Watches from {@code revision} on; {@code end} is empty for the key alone. */
  BlockingWatch watch(ByteString key, ByteString end, long revision) {
    return BlockingWatch.open(services, headers, attributes, key, end, revision);
  }

  /** Returns a comparison of the key's create revision; 0 means absent. */
  static Compare createdAt(ByteString key, long revision) {
    return Compare.newBuilder()
        .setKey(key)
        .setTarget(Compare.CompareTarget.CREATE)
        .setResult(Compare.CompareResult.EQUAL)
        .setCreateRevision(revision)
        .build();
  }

  static RequestOp get(RangeRequest range) {
    return RequestOp.newBuilder().setRequestRange(range).build();
  }

  <Q, A> A call(MethodDescriptor<Q, A> method, Q request) throws InterruptedException {
    try {
      return services.callUnary(method, request, headers, attributes).get();
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof StatusRuntimeException refused) {
        throw refused;
      }
      throw new IllegalStateException(method.getFullMethodName() + " failed", failed);
    }
  }
}
