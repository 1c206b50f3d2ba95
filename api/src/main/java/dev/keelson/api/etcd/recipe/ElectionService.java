package dev.keelson.api.etcd.recipe;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.election.CampaignRequest;
import dev.keelson.api.proto.election.CampaignResponse;
import dev.keelson.api.proto.election.ElectionGrpc;
import dev.keelson.api.proto.election.LeaderKey;
import dev.keelson.api.proto.election.LeaderRequest;
import dev.keelson.api.proto.election.LeaderResponse;
import dev.keelson.api.proto.election.ProclaimRequest;
import dev.keelson.api.proto.election.ProclaimResponse;
import dev.keelson.api.proto.election.ResignRequest;
import dev.keelson.api.proto.election.ResignResponse;
import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.ResponseHeader;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.serving.grpc.InProcessCalls;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.function.Consumer;

/** {@code v3electionpb.Election}: the oldest candidate leads until its lease ends or it resigns. */
public final class ElectionService {
  private ElectionService() {}

  /** Creates the service on top of {@code services}, which must include KV, Watch and Lease. */
  public static ServerServiceDefinition define(InProcessCalls services) {
    return ServerServiceDefinition.builder(ElectionGrpc.SERVICE_NAME)
        .addMethod(BlockingMethods.method(ElectionGrpc.getCampaignMethod(), services, ElectionService::campaign))
        .addMethod(BlockingMethods.method(ElectionGrpc.getProclaimMethod(), services, ElectionService::proclaim))
        .addMethod(BlockingMethods.method(ElectionGrpc.getLeaderMethod(), services, ElectionService::leader))
        .addMethod(BlockingMethods.method(ElectionGrpc.getObserveMethod(), services, Observation::observe))
        .addMethod(BlockingMethods.method(ElectionGrpc.getResignMethod(), services, ElectionService::resign))
        .build();
  }

  private static void campaign(Client client, CampaignRequest request, Consumer<CampaignResponse> responses)
      throws InterruptedException {
    long lease = client.leaseOrGrant(request.getLease());
    var queue = WaitQueue.of(request.getName());
    var key = queue.keyOf(lease);
    var entered = client.txn(TxnRequest.newBuilder()
        .addCompare(Client.createdAt(key, 0))
        .addSuccess(put(key, request.getValue(), lease))
        .addFailure(Client.get(RangeRequest.newBuilder().setKey(key).build()))
        .build());
    var leaderKey = LeaderKey.newBuilder().setName(request.getName()).setKey(key).setLease(lease);
    try {
      if (entered.getSucceeded()) {
        leaderKey.setRev(entered.getHeader().getRevision());
      } else {
        var existing = entered.getResponses(0).getResponseRange().getKvs(0);
        leaderKey.setRev(existing.getCreateRevision());
        if (!existing.getValue().equals(request.getValue())) {
          proclaim(client, leaderKey.build(), request.getValue());
        }
      }
      queue.waitFor(client, leaderKey.getRev());
    } catch (InterruptedException | RuntimeException failed) {
      client.deleteAsync(key);
      throw failed;
    }
    responses.accept(CampaignResponse.newBuilder().setHeader(entered.getHeader()).setLeader(leaderKey).build());
  }

  private static void proclaim(Client client, ProclaimRequest request, Consumer<ProclaimResponse> responses)
      throws InterruptedException {
    requireLeader(request.hasLeader());
    var header = proclaim(client, request.getLeader(), request.getValue());
    responses.accept(ProclaimResponse.newBuilder().setHeader(header).build());
  }

  private static ResponseHeader proclaim(Client client, LeaderKey leader, ByteString value)
      throws InterruptedException {
    var written = client.txn(TxnRequest.newBuilder()
        .addCompare(Client.createdAt(leader.getKey(), leader.getRev()))
        .addSuccess(put(leader.getKey(), value, leader.getLease()))
        .build());
    if (!written.getSucceeded()) {
      throw failure("election: not leader");
    }
    return written.getHeader();
  }

  private static void leader(Client client, LeaderRequest request, Consumer<LeaderResponse> responses)
      throws InterruptedException {
    var found = client.range(WaitQueue.of(request.getName()).first());
    if (found.getKvsCount() == 0) {
      throw failure("election: no leader");
    }
    responses.accept(LeaderResponse.newBuilder().setHeader(found.getHeader()).setKv(found.getKvs(0)).build());
  }

  private static void resign(Client client, ResignRequest request, Consumer<ResignResponse> responses)
      throws InterruptedException {
    requireLeader(request.hasLeader());
    var leader = request.getLeader();
    var delete = DeleteRangeRequest.newBuilder().setKey(leader.getKey());
    var deleted = client.txn(TxnRequest.newBuilder()
        .addCompare(Client.createdAt(leader.getKey(), leader.getRev()))
        .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(delete))
        .build());
    responses.accept(ResignResponse.newBuilder().setHeader(deleted.getHeader()).build());
  }

  private static void requireLeader(boolean given) {
    if (!given) {
      throw failure("\"leader\" field must be provided");
    }
  }

  private static RequestOp put(ByteString key, ByteString value, long lease) {
    return RequestOp.newBuilder()
        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease))
        .build();
  }

  /** etcd sends these errors without a status code. */
  private static StatusRuntimeException failure(String text) {
    return Status.UNKNOWN.withDescription(text).asRuntimeException();
  }
}
