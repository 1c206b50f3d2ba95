package dev.keelson.api.etcd.auth;

import dev.keelson.api.etcd.call.CatchUp;
import dev.keelson.api.etcd.cluster.ClusterService;
import dev.keelson.api.etcd.cluster.MemberChanges;
import dev.keelson.api.etcd.cluster.Outcome;
import dev.keelson.api.proto.etcd.DefragmentRequest;
import dev.keelson.api.proto.etcd.HashKVRequest;
import dev.keelson.api.proto.etcd.HashRequest;
import dev.keelson.api.proto.etcd.LeaseKeepAliveRequest;
import dev.keelson.api.proto.etcd.LeaseLeasesRequest;
import dev.keelson.api.proto.etcd.MemberAddRequest;
import dev.keelson.api.proto.etcd.MemberListRequest;
import dev.keelson.api.proto.etcd.MemberRemoveRequest;
import dev.keelson.api.proto.etcd.MoveLeaderRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.SnapshotRequest;
import dev.keelson.api.proto.etcd.StatusRequest;
import dev.keelson.api.proto.etcd.TxnRequest;
import io.grpc.ForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Keeps a member that may be behind from serving a call with outdated users and roles. */
public record StaleCalls(CatchUp catchUp, MemberChanges changes) {
  private static final Status OUTDATED =
      Status.UNAVAILABLE.withDescription("etcdserver: users or roles changed while this member was behind; try again");

  /** Completes when the state is recent enough to check the request's permission. */
  CompletableFuture<Void> await(Object request) {
    if (catchUp.isCurrent() || !needsLeader(request)) {
      return CompletableFuture.allOf();
    }
    // Without a majority, the reason for refusing the change is more helpful than a timeout.
    CompletableFuture<Optional<Outcome>> objection = switch (request) {
      case MemberAddRequest add -> changes.objectionToAdd(add.getIsLearner());
      case MemberRemoveRequest remove -> changes.objectionToRemove(remove.getID());
      default -> CompletableFuture.completedFuture(Optional.empty());
    };
    return objection.thenAccept(found -> found.filter(_ -> catchUp.hasData()).ifPresent(ClusterService::requireChanged))
        .thenCompose(_ -> catchUp.confirm());
  }

  /** Local reads need no leader, because their data is as old as the permissions that they are checked against. */
  private boolean needsLeader(Object request) {
    return switch (request) {
      case StatusRequest _, SnapshotRequest _ -> false;
      case RangeRequest range -> !range.getSerializable() || !catchUp.hasData();
      case TxnRequest txn -> !catchUp.hasData()
          || !Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
              .allMatch(operation -> operation.getRequestRange().getSerializable());
      case MemberListRequest list -> list.getLinearizable() || !catchUp.hasData();
      case LeaseLeasesRequest _, HashRequest _, HashKVRequest _, DefragmentRequest _, MoveLeaderRequest _,
          LeaseKeepAliveRequest _ -> !catchUp.hasData();
      default -> true;
    };
  }

  /** Ends the stream if its permissions turn out to be outdated. Clients then resume their watches. */
  <Q, A> ServerCall<Q, A> watch(ServerCall<Q, A> call, Accounts accounts) {
    var outdated = catchUp.outdated(() -> accounts.current().enabled() ? accounts.current().revision() : -1);
    return new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
      @Override
      public void sendMessage(A message) {
        if (outdated.getAsBoolean()) {
          close(OUTDATED, new Metadata());
        }
        super.sendMessage(message); // a closed call releases it
      }
    };
  }

  /** Checks the permission again before a snapshot is sent, as the member may have caught up. Blocks its thread. */
  static <Q, A> ServerCall<Q, A> snapshot(ServerCall<Q, A> call, Supplier<CompletableFuture<Void>> permission) {
    return new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
      @Override
      public void sendHeaders(Metadata headers) {
        permission.get().join();
        super.sendHeaders(headers);
      }
    };
  }
}
