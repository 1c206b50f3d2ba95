package dev.keelson.api.etcd.lease;

import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.call.LeaderLoss;
import dev.keelson.api.etcd.call.Unary;
import dev.keelson.api.etcd.quota.SpaceGuard;
import dev.keelson.api.proto.etcd.LeaseGrpc;
import dev.keelson.api.proto.etcd.LeaseLeasesResponse;
import dev.keelson.api.proto.etcd.LeaseRevokeRequest;
import dev.keelson.api.proto.etcd.LeaseRevokeResponse;
import dev.keelson.api.proto.etcd.LeaseStatus;
import dev.keelson.store.View;
import dev.keelson.store.command.Command;
import dev.keelson.store.model.Lease;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** {@code etcdserverpb.Lease}. */
public final class LeaseService {
  private LeaseService() {}

  /** Creates the service. {@code randomIds} must be thread-safe. */
  public static ServerServiceDefinition define(
      Backend backend, SpaceGuard space, LeaderLoss leaderLoss, LeaseSettings settings, LeaseKeeper keeper,
      LongSupplier randomIds, RenewalCheck renewals) {
    long ttlSecondsMin = Limits.ttlSecondsMin(settings.electionTimeout());
    return ServerServiceDefinition.builder(LeaseGrpc.SERVICE_NAME)
        .addMethod(Unary.method(LeaseGrpc.getLeaseGrantMethod(),
            new Grant(space, backend.proposals(), backend.headers(), randomIds, ttlSecondsMin)))
        .addMethod(Unary.method(LeaseGrpc.getLeaseRevokeMethod(), request -> revoke(backend, request)))
        .addMethod(Unary.method(LeaseGrpc.getLeaseTimeToLiveMethod(),
            new TimeToLive(backend, settings.requestTimeout())))
        .addMethod(Unary.method(LeaseGrpc.getLeaseLeasesMethod(),
            _ -> backend.reads().serializable(() -> leases(backend)).thenCompose(keeper::sortByRemainingTtl)
                .thenApply(leases -> list(backend, leases))))
        .addMethod(ServerMethodDefinition.create(LeaseGrpc.getLeaseKeepAliveMethod(), (call, metadata) ->
            new KeepAliveStream(call, backend, settings.requestTimeout(), leaderLoss,
                renewals.forRenewals(metadata, call.getAttributes())).start(metadata)))
        .build();
  }

  private static CompletableFuture<LeaseRevokeResponse> revoke(Backend backend, LeaseRevokeRequest request) {
    return backend.proposals().submit(new Command.RevokeLease(request.getID()))
        .thenApply(reply ->
            LeaseRevokeResponse.newBuilder().setHeader(backend.headers().at(reply.revision())).build());
  }

  /** Reads the leases from local state, as etcd does. */
  private static List<Lease> leases(Backend backend) {
    try (View view = backend.store().view()) {
      return view.leases();
    }
  }

  private static LeaseLeasesResponse list(Backend backend, List<Lease> leases) {
    var response = LeaseLeasesResponse.newBuilder().setHeader(backend.headers().at(backend.store().revision()));
    leases.forEach(lease -> response.addLeases(LeaseStatus.newBuilder().setID(lease.id())));
    return response.build();
  }
}
