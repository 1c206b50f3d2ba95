package dev.keelson.api.etcd.grpcproxy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.client.MemberChannels;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.LeaseGrantRequest;
import dev.keelson.api.proto.etcd.LeaseGrpc;
import dev.keelson.api.proto.etcd.LeaseKeepAliveRequest;
import dev.keelson.api.proto.etcd.LeaseKeepAliveResponse;
import dev.keelson.api.proto.etcd.Member;
import dev.keelson.api.proto.etcd.MemberListResponse;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.mvcc.KeyValue;
import dev.keelson.base.HostName;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Task;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The proxies that clients see as members: those registered under {@code --resolver-prefix}, or only this one. The
 * values are those of etcd's gRPC naming, so that etcd's proxies and resolvers can share the prefix.
 */
record ProxyRegistry(Channel members, String prefix, String address, int ttlSeconds) {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyRegistry.class);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int RENEWALS_PER_TTL = 3;
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final int TIMEOUT_SECONDS = 5;

  CompletableFuture<MemberListResponse> list(Metadata headers) {
    if (prefix.isEmpty()) {
      return CompletableFuture.completedFuture(MemberListResponse.newBuilder()
          .addMembers(Member.newBuilder().setName(hostName()).addClientURLs(address)).build());
    }
    var request = RangeRequest.newBuilder().setKey(bytes(prefix + "/")).setRangeEnd(bytes(prefix + "0")).build();
    return Upstream.call(members, KVGrpc.getRangeMethod(), headers, request).thenApply(found ->
        MemberListResponse.newBuilder()
            .addAllMembers(found.getKvsList().stream().flatMap(kv -> member(kv).stream()).toList()).build());
  }

  private static Optional<Member> member(KeyValue kv) {
    try {
      JsonNode endpoint = JSON.readTree(kv.getValue().toByteArray());
      String name = JSON.readTree(endpoint.path("Metadata").asText()).path("name").asText();
      return Optional.of(endpoint.path("Addr").asText()).filter(url -> !url.isEmpty())
          .map(url -> Member.newBuilder().setName(name).addClientURLs(url).build());
    } catch (IOException _) {
      return Optional.empty(); // another application's key
    }
  }

  /** Keeps this proxy registered until the worker is cancelled. Its key then expires with the lease. */
  Worker keepRegistered() {
    return Workers.SYSTEM.named("register").onPlatformThread().start(new Registration());
  }

  /** The worker "register" owns the lease. */
  private final class Registration implements Task {
    private OptionalLong lease = OptionalLong.empty();

    @Override
    public Next run() throws InterruptedException {
      try {
        if (lease.isEmpty() || renew(lease.getAsLong())) {
          lease = OptionalLong.of(lease.orElseGet(ProxyRegistry.this::register));
          return Next.after(Duration.ofSeconds(ttlSeconds).dividedBy(RENEWALS_PER_TTL));
        }
        LOG.warn("the lease of the proxy's registration has expired; registering again");
      } catch (StatusRuntimeException | StatusException failed) {
        LOG.warn("failed to register the proxy under {}; will retry: {}", prefix,
            MemberChannels.reason(Status.fromThrowable(failed)));
      }
      lease = OptionalLong.empty();
      return Next.after(RETRY_INTERVAL);
    }
  }

  private long register() {
    long lease = LeaseGrpc.newBlockingStub(members).withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build()).getID();
    String value = JSON.createObjectNode().put("Op", 0).put("Addr", address)
        .put("Metadata", JSON.createObjectNode().put("name", hostName()).toString()).toString();
    var put = PutRequest.newBuilder().setKey(bytes(prefix + "/" + address)).setValue(bytes(value)).setLease(lease);
    var _ = KVGrpc.newBlockingStub(members).withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS).put(put.build());
    LOG.atInfo().addKeyValue("addr", address).addKeyValue("lease-ttl", ttlSeconds).log("registered session with lease");
    return lease;
  }

  /** Returns false if the lease has expired. */
  private boolean renew(long lease) throws StatusException, InterruptedException {
    var call = ClientCalls.blockingBidiStreamingCall(members, LeaseGrpc.getLeaseKeepAliveMethod(),
        CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    try {
      LeaseKeepAliveResponse renewed =
          call.write(LeaseKeepAliveRequest.newBuilder().setID(lease).build()) ? call.read() : null;
      return renewed != null && renewed.getTTL() > 0;
    } finally {
      call.cancel("the renewal is complete", null);
    }
  }

  private static String hostName() {
    try {
      return HostName.read();
    } catch (IOException _) {
      return "localhost";
    }
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
