package dev.keelson.api.etcd.kv;

import dev.keelson.api.etcd.answer.Headers;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.call.Proposals;
import dev.keelson.api.etcd.call.Unary;
import dev.keelson.api.etcd.call.UnaryHandler;
import dev.keelson.api.etcd.quota.SpaceGuard;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.serving.grpc.message.WireMessage;
import io.grpc.ServerServiceDefinition;

/** {@code etcdserverpb.KV}. */
public final class KvService {
  private KvService() {}

  public static ServerServiceDefinition define(Backend backend, SpaceGuard space, int txnOpsMax) {
    Headers headers = backend.headers();
    Proposals proposals = backend.proposals();
    var deletionCheck = new DeletionCheck(backend, space);
    return ServerServiceDefinition.builder(KVGrpc.SERVICE_NAME)
        .addMethod(Unary.wire(KVGrpc.getRangeMethod(), ranges(backend)))
        .addMethod(RangeStream.define(backend))
        .addMethod(Unary.method(KVGrpc.getPutMethod(), new Put(space, proposals, headers)))
        .addMethod(Unary.method(KVGrpc.getDeleteRangeMethod(), new DeleteRange(deletionCheck, proposals, headers)))
        .addMethod(Unary.method(KVGrpc.getTxnMethod(),
            new Txn(txnOpsMax, backend, space, deletionCheck)))
        .addMethod(Unary.method(KVGrpc.getCompactMethod(),
            new Compact(backend.store(), backend.slowTasks(), proposals, headers)))
        .build();
  }

  private static UnaryHandler<RangeRequest, WireMessage> ranges(Backend backend) {
    var range = new Range(backend.store(), backend.reads(), backend.headers());
    return request -> {
      backend.work().countRange();
      return backend.work().requests().timed("Range", () -> range.handle(request));
    };
  }
}
