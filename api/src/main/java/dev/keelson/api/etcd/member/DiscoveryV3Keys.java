package dev.keelson.api.etcd.member;

import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.client.MemberChannels;
import dev.keelson.api.etcd.config.DiscoveryCluster;
import dev.keelson.api.etcd.member.DiscoveryRegistry.Entry;
import dev.keelson.api.etcd.member.DiscoveryRegistry.Listing;
import dev.keelson.api.proto.etcd.AuthGrpc;
import dev.keelson.api.proto.etcd.AuthenticateRequest;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.WatchCreateRequest;
import dev.keelson.api.proto.etcd.WatchGrpc;
import dev.keelson.api.proto.etcd.WatchRequest;
import dev.keelson.store.command.Refusal;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The registry of v3 discovery: the keys under {@code /_etcd/registry/TOKEN} in another cluster. Only the thread that
 * starts the member uses it.
 */
final class DiscoveryV3Keys implements DiscoveryRegistry, AutoCloseable {
  private static final int RECEIVE_BYTES_MAX = 4 << 20;
  /** After this time the keys are read again, because the member that is watched may have lost its cluster. */
  private static final Duration WATCH_TIMEOUT = Duration.ofMinutes(1);
  private static final Set<Status.Code> REFUSALS = Set.of(Status.Code.INVALID_ARGUMENT, Status.Code.PERMISSION_DENIED);

  private final DiscoveryCluster cluster;
  private final MemberChannels members;
  private final String prefix;

  private DiscoveryV3Keys(DiscoveryCluster cluster, MemberChannels members) {
    this.cluster = cluster;
    this.members = members;
    this.prefix = ("/_etcd/registry/" + cluster.token() + "/").replaceAll("/+", "/");
  }

  /** Fails if a TLS file cannot be used. */
  static DiscoveryV3Keys open(DiscoveryCluster cluster) throws IOException {
    return new DiscoveryV3Keys(cluster, MemberChannels.open(cluster.remote(), RECEIVE_BYTES_MAX));
  }

  @Override
  public String location() {
    return cluster.remote().endpoints().stream().map(URI::toString).collect(Collectors.joining(",")) + " " + prefix;
  }

  @Override
  public String identifier() {
    return "token";
  }

  @Override
  public String read(String key) throws IOException, Refusal {
    var request = RangeRequest.newBuilder().setKey(bytes(prefix + key)).build();
    var found = call(channel -> kv(channel).range(request));
    if (found.getKvsCount() == 0) {
      throw new Refusal(KEY_NOT_FOUND, "key not found");
    }
    return found.getKvs(0).getValue().toStringUtf8();
  }

  /** As in etcd, a member that is registered already keeps its place, so it may be restarted while it waits. */
  @Override
  public void create(String key, String value) throws IOException, Refusal {
    var request = PutRequest.newBuilder().setKey(bytes(prefix + "members/" + key)).setValue(bytes(value)).build();
    var _ = call(channel -> kv(channel).put(request));
  }

  @Override
  public Listing list() throws IOException, Refusal {
    var request = RangeRequest.newBuilder().setKey(membersStart()).setRangeEnd(membersEnd()).build();
    var found = call(channel -> kv(channel).range(request));
    return new Listing(found.getKvsList().stream()
        .map(kv -> new Entry(kv.getKey().substring(membersStart().size()).toStringUtf8(),
            kv.getValue().toStringUtf8().strip(), kv.getCreateRevision()))
        .sorted(Comparator.comparingLong(Entry::createdIndex)).toList(), found.getHeader().getRevision());
  }

  @Override
  public void awaitChange(long index) throws IOException, Refusal {
    var request = WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
        .setKey(membersStart()).setRangeEnd(membersEnd()).setStartRevision(index + 1)).build();
    var _ = call(channel -> {
      var options = CallOptions.DEFAULT.withDeadlineAfter(WATCH_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
      var watch = ClientCalls.blockingBidiStreamingCall(channel, WatchGrpc.getWatchMethod(), options);
      try {
        var response = watch.write(request) ? watch.read() : null;
        if (response != null && response.getCreated() && response.getCanceled()) {
          throw Status.UNAVAILABLE.withDescription(response.getCancelReason()).asRuntimeException();
        }
        return watch.read() != null;
      } catch (StatusException ended) {
        if (ended.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
          return false;
        }
        throw ended.getStatus().asRuntimeException();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw Status.CANCELLED.asRuntimeException();
      } finally {
        watch.cancel("the keys are read again", null);
      }
    });
  }

  /** Logs in for each call, because a token may expire while the other members are awaited. */
  private <T> T call(Function<Channel, T> request) throws IOException, Refusal {
    members.awaitConnection(cluster.dialTimeout());
    try {
      return request.apply(logIn());
    } catch (StatusRuntimeException failed) {
      String reason = MemberChannels.reason(failed.getStatus());
      if (REFUSALS.contains(failed.getStatus().getCode())) {
        throw new Refusal(0, reason + "; check --discovery-user and its permissions");
      }
      throw new IOException(reason, failed);
    }
  }

  private Channel logIn() {
    if (cluster.user().isEmpty()) {
      return members;
    }
    try {
      var headers = new Metadata();
      headers.put(MemberChannels.TOKEN, AuthGrpc.newBlockingStub(members)
          .withDeadlineAfter(cluster.requestTimeout().toNanos(), TimeUnit.NANOSECONDS)
          .authenticate(AuthenticateRequest.newBuilder().setName(cluster.user()).setPassword(cluster.password())
              .build()).getToken());
      return ClientInterceptors.intercept(members, MetadataUtils.newAttachHeadersInterceptor(headers));
    } catch (StatusRuntimeException refused) {
      if (EtcdError.AUTH_NOT_ENABLED.text().equals(refused.getStatus().getDescription())) {
        return members;
      }
      throw refused;
    }
  }

  private KVGrpc.KVBlockingStub kv(Channel channel) {
    return KVGrpc.newBlockingStub(channel).withDeadlineAfter(cluster.requestTimeout().toNanos(), TimeUnit.NANOSECONDS);
  }

  private ByteString membersStart() {
    return bytes(prefix + "members/");
  }

  private ByteString membersEnd() {
    return bytes(prefix + "members0"); // '0' follows '/'
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  @Override
  public void close() {
    members.close();
  }
}
