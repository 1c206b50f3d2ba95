package dev.keelson.api.etcd.recipe;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.ResponseHeader;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.api.proto.lock.LockGrpc;
import dev.keelson.api.proto.lock.LockRequest;
import dev.keelson.api.proto.lock.LockResponse;
import dev.keelson.api.proto.lock.UnlockRequest;
import dev.keelson.api.proto.lock.UnlockResponse;
import dev.keelson.serving.grpc.InProcessCalls;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.function.Consumer;

/** {@code v3lockpb.Lock}: a lock belongs to a lease, and ends with it. */
public final class LockService {
  private LockService() {}

  /** Creates the service on top of {@code services}, which must include KV, Watch and Lease. */
  public static ServerServiceDefinition define(InProcessCalls services) {
    return ServerServiceDefinition.builder(LockGrpc.SERVICE_NAME)
        .addMethod(BlockingMethods.method(LockGrpc.getLockMethod(), services, LockService::lock))
        .addMethod(BlockingMethods.method(LockGrpc.getUnlockMethod(), services, LockService::unlock))
        .build();
  }

  private static void lock(Client client, LockRequest request, Consumer<LockResponse> responses)
      throws InterruptedException {
    long lease = client.leaseOrGrant(request.getLease());
    var queue = WaitQueue.of(request.getName());
    var key = queue.keyOf(lease);
    var read = RangeRequest.newBuilder().setKey(key).build();
    var put = PutRequest.newBuilder().setKey(key).setLease(lease);
    var entered = client.txn(TxnRequest.newBuilder()
        .addCompare(Client.createdAt(key, 0))
        .addSuccess(RequestOp.newBuilder().setRequestPut(put))
        .addSuccess(Client.get(queue.first()))
        .addFailure(Client.get(read))
        .addFailure(Client.get(queue.first()))
        .build());
    long createRevision = entered.getSucceeded()
        ? entered.getHeader().getRevision()
        : entered.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
    var first = entered.getResponses(1).getResponseRange().getKvs(0);
    ResponseHeader header = first.getCreateRevision() == createRevision
        ? entered.getHeader()
        : waitUntilFirst(client, queue, key, createRevision);
    responses.accept(LockResponse.newBuilder().setHeader(header).setKey(key).build());
  }

  /** Waits for the lock. Deletes the key if the wait fails or the client cancels. */
  private static ResponseHeader waitUntilFirst(Client client, WaitQueue queue, ByteString key, long createRevision)
      throws InterruptedException {
    try {
      queue.waitFor(client, createRevision);
      var current = client.range(RangeRequest.newBuilder().setKey(key).build());
      if (current.getKvsCount() == 0) {
        throw Status.UNKNOWN.withDescription("mutex: session is expired").asRuntimeException();
      }
      return current.getHeader();
    } catch (InterruptedException | RuntimeException failed) {
      client.deleteAsync(key);
      throw failed;
    }
  }

  private static void unlock(Client client, UnlockRequest request, Consumer<UnlockResponse> responses)
      throws InterruptedException {
    var deleted = client.call(
        KVGrpc.getDeleteRangeMethod(), DeleteRangeRequest.newBuilder().setKey(request.getKey()).build());
    responses.accept(UnlockResponse.newBuilder().setHeader(deleted.getHeader()).build());
  }
}
