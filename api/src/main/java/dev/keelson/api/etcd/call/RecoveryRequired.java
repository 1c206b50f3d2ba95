package dev.keelson.api.etcd.call;

import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.api.proto.etcd.LeaseGrpc;
import dev.keelson.api.proto.etcd.MaintenanceGrpc;
import dev.keelson.api.proto.etcd.WatchGrpc;
import dev.keelson.raft.Replica;
import dev.keelson.serving.http.HttpHandler;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Set;

/**
 * Rejects calls that are served from local state while this state may {@linkplain Replica#isRecovered lack} writes from
 * before a crash, or while it has stepped aside. Serializable reads of the v3 API are checked by {@link Reads#read}.
 */
public record RecoveryRequired(Replica replica) implements ServerInterceptor {
  private static final Set<String> LOCAL_READS = Set.of(
      WatchGrpc.getWatchMethod().getFullMethodName(),
      LeaseGrpc.getLeaseLeasesMethod().getFullMethodName(),
      MaintenanceGrpc.getHashMethod().getFullMethodName(),
      MaintenanceGrpc.getHashKVMethod().getFullMethodName());

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (isOutdated() && LOCAL_READS.contains(call.getMethodDescriptor().getFullMethodName())) {
      call.close(error().status(), new Metadata());
      return new ServerCall.Listener<>() {};
    }
    return next.startCall(call, headers);
  }

  /** Adds the same check to the v2 API, where all reads except statistics come from local state. */
  public HttpHandler guarding(HttpHandler v2) {
    return call -> {
      if (isOutdated() && Set.of("GET", "HEAD").contains(call.method())
          && !call.pathOctets().startsWith("/v2/stats/")) {
        call.respond(500, "application/json", v2Error());
      } else {
        v2.handle(call);
      }
    };
  }

  private boolean isOutdated() {
    return replica.isAside() || !replica.isRecovered();
  }

  private EtcdError error() {
    return replica.isAside() ? EtcdError.STEPPED_ASIDE : EtcdError.NOT_RECOVERED;
  }

  /** Uses the error code of a v2 request that timed out. */
  private byte[] v2Error() {
    return TextResponses.bytes(
        "{\"errorCode\":300,\"message\":\"Raft Internal Error\",\"cause\":\"" + error().text() + "\",\"index\":0}\n");
  }
}
