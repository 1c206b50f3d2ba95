package dev.keelson.dist.training;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.Compare;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.MaintenanceGrpc;
import dev.keelson.api.proto.etcd.MoveLeaderRequest;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.StatusRequest;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.api.proto.etcd.WatchCreateRequest;
import dev.keelson.api.proto.etcd.WatchGrpc;
import dev.keelson.api.proto.etcd.WatchRequest;
import dev.keelson.base.worker.Threads;
import dev.keelson.serving.http.tls.TrustAllCertificates;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import java.net.URI;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sends common etcd requests to a cluster to train the AOT cache: from one client and from many, with and without
 * watchers, and with the trained member as leader and as follower. The cases alternate in short rounds, because the JIT
 * optimizes for the branches it has seen and stops profiling a method once it is compiled. The main thread runs the
 * rounds, with one thread per client.
 */
public final class StoreRequests {
  private static final int ROUNDS = 12;
  private static final int SINGLE_REQUESTS = 200;
  private static final int CLIENTS = 60;
  private static final int REQUESTS_PER_CLIENT = 12;
  private static final int WATCHED_REQUESTS = 40;
  private static final int WATCH_STREAMS = 4;
  private static final int WATCHES_PER_STREAM = 10;
  private static final int LISTS = 10;
  private static final int PAGE_KEYS = 500;
  private static final String PREFIX = "/training/";
  private static final String PREFIX_END = "/training0";
  private static final int KEYS = 5_000;
  private static final int VALUE_BYTES_MAX = 1_000;
  private static final int TIMEOUT_SECONDS = 60;
  private static final int FAILURES_MAX = 20;

  private final List<ManagedChannel> channels;
  private final SplittableRandom seeds = new SplittableRandom(1);
  private final AtomicInteger failures = new AtomicInteger();

  private StoreRequests(List<ManagedChannel> channels) {
    this.channels = channels;
  }

  /** Arguments: the client URLs of the member in training, and then one of each other member. */
  public static void main(String[] args) {
    var requests = new StoreRequests(Stream.of(args).map(URI::create).map(StoreRequests::connect).toList());
    for (int round = 0; round < ROUNDS; round++) {
      requests.moveLeaderTo(round % 2 == 0 ? requests.channels.getFirst() : requests.channels.getLast());
      requests.send(1, SINGLE_REQUESTS);
      requests.send(CLIENTS, REQUESTS_PER_CLIENT);
      requests.sendWatched();
      requests.sendLists();
    }
    requests.channels.forEach(ManagedChannel::shutdownNow);
  }

  private static ManagedChannel connect(URI url) {
    var credentials = url.getScheme().equals("https")
        ? TlsChannelCredentials.newBuilder().trustManager(new TrustAllCertificates()).build()
        : InsecureChannelCredentials.create();
    return Grpc.newChannelBuilderForAddress(url.getHost(), url.getPort(), credentials)
        .directExecutor().disableRetry().proxyDetector(_ -> null).build();
  }

  private void moveLeaderTo(ManagedChannel target) {
    attempt(() -> {
      long id = maintenance(target).status(StatusRequest.getDefaultInstance()).getHeader().getMemberId();
      for (var channel : channels) {
        var status = maintenance(channel).status(StatusRequest.getDefaultInstance());
        if (status.getLeader() != id && status.getLeader() == status.getHeader().getMemberId()) {
          var _ = maintenance(channel).moveLeader(MoveLeaderRequest.newBuilder().setTargetID(id).build());
        }
      }
    });
  }

  private static MaintenanceGrpc.MaintenanceBlockingStub maintenance(ManagedChannel channel) {
    return MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private void send(int clients, int requestsEach) {
    try (var threads = Threads.executor("training-client")) {
      for (int client = 0; client < clients; client++) {
        var random = seeds.split();
        threads.execute(() -> {
          for (int sent = 0; sent < requestsEach; sent++) {
            attempt(() -> sendOne(random));
          }
        });
      }
    }
  }

  /** The watches end with the round, so that the profiles also have writes that nobody watches. */
  private void sendWatched() {
    var create = WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(PREFIX)).setRangeEnd(ByteString.copyFromUtf8(PREFIX_END))).build();
    var streams = IntStream.range(0, WATCH_STREAMS).mapToObj(number ->
        channels.get(number % 2).newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT)).toList();
    for (var stream : streams) {
      stream.start(new ClientCall.Listener<>() {}, new Metadata());
      stream.request(Integer.MAX_VALUE);
      IntStream.range(0, WATCHES_PER_STREAM).forEach(_ -> stream.sendMessage(create));
    }
    send(1, WATCHED_REQUESTS);
    streams.forEach(stream -> stream.cancel("the round is over", null));
  }

  /** Lists and counts as the API server does. Both scan all keys, because a page includes the total count. */
  private void sendLists() {
    var kv = KVGrpc.newBlockingStub(channels.getFirst()).withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    var all = RangeRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(PREFIX)).setRangeEnd(ByteString.copyFromUtf8(PREFIX_END)).build();
    for (int sent = 0; sent < LISTS; sent++) {
      var request = sent % 2 == 0 ? all.toBuilder().setLimit(PAGE_KEYS) : all.toBuilder().setCountOnly(true);
      attempt(() -> {
        var _ = kv.range(request.build());
      });
    }
  }

  private void sendOne(SplittableRandom random) {
    var unlimited = KVGrpc.newBlockingStub(channels.get(random.nextInt(channels.size())));
    var kv = random.nextBoolean() ? unlimited : unlimited.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    var key = ByteString.copyFromUtf8(PREFIX + random.nextInt(KEYS));
    var value = new byte[random.nextInt(VALUE_BYTES_MAX)];
    random.nextBytes(value);
    var put = PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFrom(value)).build();
    var get = RangeRequest.newBuilder().setKey(key).setSerializable(random.nextInt(4) == 0).build();
    var _ = switch (random.nextInt(10)) {
      case 0, 1 -> kv.range(get);
      case 2 -> kv.txn(TxnRequest.newBuilder()
          .addCompare(Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.MOD).setModRevision(0))
          .addSuccess(RequestOp.newBuilder().setRequestPut(put))
          .addFailure(RequestOp.newBuilder().setRequestRange(get)).build());
      default -> kv.put(put);
    };
  }

  /** Tolerates failures, because a busy cluster may lose its leader. They only make the AOT cache less complete. */
  private void attempt(Runnable request) {
    try {
      if (failures.get() < FAILURES_MAX) {
        request.run();
      }
    } catch (StatusRuntimeException failed) {
      failures.incrementAndGet();
      System.err.println("a request of the training failed: " + failed.getMessage());
    }
  }
}
