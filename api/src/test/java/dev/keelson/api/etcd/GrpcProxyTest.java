package dev.keelson.api.etcd;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.client.MemberChannels;
import dev.keelson.api.etcd.client.ResponseBudget;
import dev.keelson.api.etcd.config.ConfigException;
import dev.keelson.api.etcd.config.RemoteSettings;
import dev.keelson.api.etcd.grpcproxy.GrpcProxy;
import dev.keelson.api.proto.etcd.ClusterGrpc;
import dev.keelson.api.proto.etcd.CompactionRequest;
import dev.keelson.api.proto.etcd.Compare;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.LeaseGrantRequest;
import dev.keelson.api.proto.etcd.LeaseGrpc;
import dev.keelson.api.proto.etcd.LeaseKeepAliveRequest;
import dev.keelson.api.proto.etcd.LeaseTimeToLiveRequest;
import dev.keelson.api.proto.etcd.MemberListRequest;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.api.proto.etcd.WatchCancelRequest;
import dev.keelson.api.proto.etcd.WatchCreateRequest;
import dev.keelson.api.proto.etcd.WatchGrpc;
import dev.keelson.api.proto.etcd.WatchProgressRequest;
import dev.keelson.api.proto.etcd.WatchRequest;
import dev.keelson.api.proto.etcd.WatchResponse;
import dev.keelson.api.proto.lock.LockGrpc;
import dev.keelson.api.proto.lock.LockRequest;
import dev.keelson.api.proto.lock.UnlockRequest;
import dev.keelson.api.proto.mvcc.KeyValue;
import dev.keelson.serving.lifecycle.Closer;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A proxy with a namespace in front of a whole member. Each test has keys of its own. */
@Timeout(120)
class GrpcProxyTest {
  private static final Closer PARTS = new Closer();
  private static JsonMember member;
  private static GrpcProxy proxy;
  private static ManagedChannel channel;
  private static KVGrpc.KVBlockingStub kv;
  private static KVGrpc.KVBlockingStub direct;

  @BeforeAll
  static void start(@TempDir Path home) throws Exception {
    member = PARTS.add(JsonMember.start(home, "--unsafe-no-fsync"));
    var down = PARTS.add(new Socket()); // bound, but not listening
    down.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    proxy = PARTS.add(GrpcProxy.start(List.of("start", "--listen-addr=127.0.0.1:0", "--namespace=ns/",
        "--endpoints=127.0.0.1:" + down.getLocalPort() + "," + member.url(), "--resolver-prefix=proxies",
        "--resolver-ttl=60", "--advertise-client-url=127.0.0.1:7")));
    channel = connect(proxy.address());
    kv = KVGrpc.newBlockingStub(channel);
    direct = KVGrpc.newBlockingStub(connect(member.running().clientAddresses().getFirst()));
  }

  @AfterAll
  static void stop() {
    PARTS.close();
  }

  @Test
  void keys_are_confined_to_the_namespace() {
    put(direct, "outside", "x");
    var nested = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(
        PutRequest.newBuilder().setKey(bytes("z1")).setValue(bytes("2")).setPrevKv(true)));
    put(kv, "z1", "1");
    var result = kv.txn(TxnRequest.newBuilder()
        .addCompare(Compare.newBuilder().setKey(bytes("z1")).setTarget(Compare.CompareTarget.VERSION).setVersion(1))
        .addSuccess(RequestOp.newBuilder().setRequestTxn(nested)).build());

    assertEquals(bytes("z1"),
        result.getResponses(0).getResponseTxn().getResponses(0).getResponsePut().getPrevKv().getKey());
    assertEquals(bytes("2"), direct.range(key("ns/z1").build()).getKvs(0).getValue());
    var fromKey = key("z").setRangeEnd(bytes("\0")).build();
    assertEquals(List.of(bytes("z1")), kv.range(fromKey).getKvsList().stream().map(KeyValue::getKey).toList());
    assertEquals(kv.range(fromKey).getKvsList(), kv.rangeStream(fromKey).next().getRangeResponse().getKvsList());
    assertEquals(EtcdError.EMPTY_KEY.text(),
        assertThrows(StatusRuntimeException.class, () -> put(kv, "", "x")).getStatus().getDescription());
  }

  @Test
  void serializable_reads_are_cached_until_a_write_through_the_proxy() {
    var read = key("c").setRangeEnd(bytes("d")).setSerializable(true).build();
    assertEquals(0, kv.range(read).getCount());
    put(direct, "ns/c1", "x");
    assertEquals(0, kv.range(read).getCount());
    assertEquals(1, kv.range(read.toBuilder().setSerializable(false).build()).getCount());

    put(kv, "c2", "x");
    assertEquals(2, kv.range(read).getCount());
  }

  @Test
  void leases_and_locks_pass_through() throws Exception {
    long lease = LeaseGrpc.newBlockingStub(channel).leaseGrant(LeaseGrantRequest.newBuilder().setTTL(60).build())
        .getID();
    var renewals = LeaseGrpc.newBlockingV2Stub(channel).leaseKeepAlive();
    for (int i = 0; i < 3; i++) {
      assertTrue(renewals.write(LeaseKeepAliveRequest.newBuilder().setID(lease).build()));
      assertEquals(60, requireNonNull(renewals.read()).getTTL());
    }
    renewals.halfClose();
    assertFalse(renewals.hasNext());

    var locks = LockGrpc.newBlockingStub(channel);
    var held = locks.lock(LockRequest.newBuilder().setName(bytes("l")).setLease(lease).build()).getKey();
    assertEquals(List.of(held), LeaseGrpc.newBlockingStub(channel)
        .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build()).getKeysList());
    assertTrue(locks.unlock(UnlockRequest.newBuilder().setKey(held).build()).hasHeader());
    assertEquals(0, direct.range(key("ns/" + held.toStringUtf8()).build()).getCount());
  }

  @Test
  void watchers_share_one_watch_once_they_have_caught_up() throws Exception {
    long first = put(kv, "w", "1");
    var live = watch(channel, "w", 0);
    var second = watch(channel, "w", 0);
    var late = watch(channel, "w", first);
    assertEquals(List.of(first), revisions(late, 1));

    long next = put(kv, "w", "2");
    for (var watch : List.of(live, second, late)) {
      assertEquals(List.of(next), revisions(watch, 1));
    }
    assertTrue(late.write(
        WatchRequest.newBuilder().setProgressRequest(WatchProgressRequest.getDefaultInstance()).build()));
    var progress = requireNonNull(late.read());
    assertTrue(progress.getWatchId() == -1 && progress.getHeader().getRevision() >= next, progress::toString);
    assertTrue(page("/proxy/metrics").contains("\netcd_grpc_proxy_watchers_coalescing_total 2\n"));

    cancel(live);
    assertEquals(List.of(put(kv, "w", "3")), revisions(second, 1));
    cancel(second);
    assertEquals(1, revisions(late, 1).size());
    cancel(late);
  }

  @Test
  void a_slow_client_neither_delays_the_others_nor_loses_events() throws Exception {
    var slow = watch(connect(proxy.address()), "s", 0);
    var fast = watch(channel, "s", 0);
    var written = new ArrayList<Long>();
    for (int i = 0; i < 12; i++) {
      written.add(put(kv, "s", "v".repeat(400_000)));
      assertEquals(List.of(written.getLast()), revisions(fast, 1));
    }
    assertTrue(page("/proxy/metrics").contains("\netcd_grpc_proxy_watchers_coalescing_total 0\n"), "it has left");

    assertEquals(written, revisions(slow, written.size()));
    cancel(slow);
    cancel(fast);
  }

  @Test
  void watchers_are_limited_on_each_stream_and_in_total() throws Exception {
    var small = PARTS.add(GrpcProxy.start(List.of("start", "--listen-addr=127.0.0.1:0", "--endpoints=" + member.url()),
        18 << 10));
    var line = connect(small.address());
    var first = watch(line, "n", 0);
    assertEquals("", addWatcher(first));
    assertTrue(addWatcher(first).contains("too many watchers on this stream (at most 2,"));
    var second = watch(line, "n", 0);
    var third = watch(line, "n", 0);
    assertTrue(addWatcher(second).contains("too many watchers in total (at most 4,"));

    cancel(third);
    assertEquals("", addWatcher(second));
    first.cancel("frees its watchers", null);
    while (!addWatcher(third).isEmpty()) {
      Thread.onSpinWait();
    }
    assertEquals("", addWatcher(third));
  }

  @Test
  void responses_are_limited_together() throws Exception {
    long revision = put(direct, "large", "v".repeat(200_000));
    var limited = ClientInterceptors.intercept(direct.getChannel(), new ResponseBudget(300_000, "full"));
    var reader = KVGrpc.newBlockingStub(limited);
    var received = new CountDownLatch(2);
    var holder = limited.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
    holder.start(new ClientCall.Listener<>() {
      @Override
      public void onMessage(WatchResponse response) {
        received.countDown();
      }
    }, new Metadata());
    holder.request(2);
    holder.sendMessage(WatchRequest.newBuilder()
        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(bytes("large")).setStartRevision(revision)).build());
    received.await();

    var refused = assertThrows(StatusRuntimeException.class, () -> reader.range(key("large").build())).getStatus();
    assertEquals(Status.Code.RESOURCE_EXHAUSTED, refused.getCode());
    assertEquals("full", refused.getDescription());
    holder.request(1);
    for (int i = 0; i < 3; i++) {
      assertEquals(1, reader.range(key("large").build()).getCount());
    }
    holder.cancel("done", null);
  }

  @Test
  void a_watch_of_compacted_revisions_is_cancelled() throws Exception {
    long first = put(kv, "o", "1");
    long last = put(kv, "o", "2");
    assertTrue(kv.compact(CompactionRequest.newBuilder().setRevision(last).build()).hasHeader());

    assertEquals(last, requireNonNull(watch(channel, "o", first).read()).getCompactRevision());
  }

  @Test
  void the_members_are_the_registered_proxies() throws Exception {
    var registration = watch(channel, "proxies/127.0.0.1:7", 0);
    if (kv.range(key("proxies/127.0.0.1:7").build()).getCount() == 0) {
      assertEquals(1, revisions(registration, 1).size());
    }
    registration.cancel("registered", null);

    assertEquals(List.of("127.0.0.1:7"), ClusterGrpc.newBlockingStub(channel)
        .memberList(MemberListRequest.getDefaultInstance()).getMembers(0).getClientURLsList());
  }

  @Test
  void with_auto_sync_it_moves_to_the_client_urls_of_the_members(@TempDir Path home) throws Exception {
    // The member advertises the URL of another, so the cluster of a response shows which endpoint was used.
    try (var first = JsonMember.start(home, "--advertise-client-urls=" + member.url(), "--initial-cluster-token=first");
        var syncing = GrpcProxy.start(List.of("start", "--listen-addr=127.0.0.1:0", "--endpoints=" + first.url(),
            "--endpoints-auto-sync-interval=1s"))) {
      var client = KVGrpc.newBlockingStub(connect(syncing.address()));
      long wanted = direct.range(key("any").build()).getHeader().getClusterId();
      assertNotEquals(wanted, first.running().members().clusterId());

      assertTimeoutPreemptively(Duration.ofMinutes(1), () -> {
        while (client.range(key("any").build()).getHeader().getClusterId() != wanted) {
          Thread.onSpinWait();
        }
      });
    }
  }

  @Test
  void a_call_succeeds_although_its_endpoint_is_replaced_before_it_starts() throws Exception {
    var remote = new RemoteSettings(List.of(URI.create(member.url())),
        new RemoteSettings.Security("", "", "", false, ""), Duration.ZERO, Duration.ZERO, false);
    try (var channels = MemberChannels.open(remote, 1 << 20)) {
      var call = channels.newCall(KVGrpc.getRangeMethod(), CallOptions.DEFAULT);
      channels.setEndpoints(List.of(URI.create("http://127.0.0.1:" + proxy.address().getPort())));
      assertEquals(0, ClientCalls.blockingUnaryCall(call, key("absent").build()).getCount());
    }
  }

  @Test
  void health_and_metrics_are_those_of_a_member() throws Exception {
    assertEquals("{\"health\":\"true\",\"reason\":\"\"}", page("/health"));
    assertTrue(page("/metrics").contains("etcd_server_has_leader 1"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --experimental-leasing-prefix=x | is not supported
      --resolver-prefix=x | needs a positive --resolver-ttl
      --trusted-ca-file=ca.pem | need --cert-file
      --endpoints=unix://x | invalid endpoint
      --dial-keepalive-time=1 | expected a duration
      --nonsense | Unknown option
      """)
  void a_flag_that_cannot_work_is_refused(String flag, String reason) {
    var arguments = List.of("start", "--listen-addr=127.0.0.1:0", "--endpoints=" + member.url(), flag);
    var refused = assertThrows(ConfigException.class, () -> GrpcProxy.start(arguments));
    assertTrue(String.valueOf(refused.getMessage()).contains(reason), refused::toString);
  }

  private static String page(String path) throws Exception {
    return member.get("http://127.0.0.1:" + proxy.address().getPort() + path);
  }

  /** With a fixed window, so that a client that does not read is soon not ready. */
  private static ManagedChannel connect(InetSocketAddress address) {
    var opened = NettyChannelBuilder.forAddress(address).usePlaintext().flowControlWindow(64 << 10)
        .maxInboundMessageSize(Integer.MAX_VALUE).build();
    PARTS.add((AutoCloseable) opened::shutdownNow);
    return opened;
  }

  private static BlockingClientCall<WatchRequest, WatchResponse> watch(ManagedChannel line, String key, long start)
      throws Exception {
    var watch = WatchGrpc.newBlockingV2Stub(line).watch();
    assertTrue(watch.write(WatchRequest.newBuilder()
        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(bytes(key)).setStartRevision(start)).build()));
    assertTrue(requireNonNull(watch.read()).getCreated());
    return watch;
  }

  /** Returns why it was refused, or an empty text. */
  private static String addWatcher(BlockingClientCall<WatchRequest, WatchResponse> watch) throws Exception {
    assertTrue(watch.write(
        WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder().setKey(bytes("n"))).build()));
    return requireNonNull(watch.read()).getCancelReason();
  }

  private static void cancel(BlockingClientCall<WatchRequest, WatchResponse> watch) throws Exception {
    assertTrue(watch.write(
        WatchRequest.newBuilder().setCancelRequest(WatchCancelRequest.getDefaultInstance()).build()));
    assertTrue(requireNonNull(watch.read()).getCanceled());
  }

  private static List<Long> revisions(BlockingClientCall<WatchRequest, WatchResponse> watch, int count)
      throws Exception {
    var revisions = new ArrayList<Long>();
    while (revisions.size() < count) {
      requireNonNull(watch.read()).getEventsList().forEach(event -> revisions.add(event.getKv().getModRevision()));
    }
    return revisions;
  }

  private static long put(KVGrpc.KVBlockingStub at, String key, String value) {
    return at.put(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build()).getHeader().getRevision();
  }

  private static RangeRequest.Builder key(String key) {
    return RangeRequest.newBuilder().setKey(bytes(key));
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
