package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.proto.etcd.CompactionRequest;
import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RangeResponse;
import dev.keelson.api.proto.etcd.RangeStreamResponse;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.TxnRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code KV.RangeStream} of a whole member. Each test has keys of its own. */
@Timeout(120)
class RangeStreamTest {
  private static JsonMember member;
  private static ManagedChannel channel;
  private static KVGrpc.KVBlockingStub kv;

  @BeforeAll
  static void start(@TempDir Path home) throws Exception {
    member = JsonMember.start(home, "--unsafe-no-fsync");
    // A fixed window, so that a client that does not read stops the member soon.
    channel = NettyChannelBuilder.forAddress(member.running().clientAddresses().getFirst()).usePlaintext()
        .flowControlWindow(64 << 10).maxInboundMessageSize(Integer.MAX_VALUE).build();
    kv = KVGrpc.newBlockingStub(channel);
    fill("a", 100, 1);
  }

  @AfterAll
  static void stop() {
    channel.shutdownNow();
    member.close();
  }

  @Test
  void chunks_double_and_only_the_last_one_has_the_summary() {
    var chunks = rest(kv.rangeStream(prefix("a").build()));

    assertEquals(List.of(10, 20, 40, 30), chunks.stream().map(RangeResponse::getKvsCount).toList());
    assertEquals(List.of(0L, 0L, 0L, 100L), chunks.stream().map(RangeResponse::getCount).toList());
    assertEquals(List.of(false, false, false, true), chunks.stream().map(RangeResponse::hasHeader).toList());
  }

  @Test
  void merged_chunks_equal_the_range() {
    long revision = kv.put(put("c", 0, 1)).getHeader().getRevision();
    var _ = kv.put(put("a", 50, 2));
    var requests = new ArrayList<>(List.of(prefix("none"), prefix("a").setCountOnly(true).setLimit(3),
        prefix("a").setKeysOnly(true), prefix("a").setRevision(revision), prefix("a").setSerializable(true),
        prefix("a").setSortOrder(RangeRequest.SortOrder.ASCEND), RangeRequest.newBuilder().setKey(bytes("a/007")),
        prefix("a").setRangeEnd(bytes("0"))));
    List.of(-1, 1, 10, 11, 30, 99, 100, 101).forEach(limit -> requests.add(prefix("a").setLimit(limit)));
    for (var request : requests) {
      assertEquals(kv.range(request.build()), merged(rest(kv.rangeStream(request.build()))), request::toString);
    }
  }

  @Test
  void sorting_filters_and_invalid_requests_are_refused() {
    assertFails(Status.Code.UNIMPLEMENTED, prefix("a").setSortOrder(RangeRequest.SortOrder.DESCEND));
    assertFails(Status.Code.UNIMPLEMENTED, prefix("a").setMinModRevision(1));
    assertFails(Status.Code.INVALID_ARGUMENT, RangeRequest.newBuilder());
    assertFails(Status.Code.OUT_OF_RANGE, prefix("a").setRevision(1L << 40));
  }

  @Test
  void reads_and_writes_are_timed_by_type_and_result() throws Exception {
    assertEquals(100, kv.range(prefix("a").build()).getCount());
    assertThrows(StatusRuntimeException.class, () -> kv.put(PutRequest.newBuilder().setKey(bytes("x")).setLease(7)
        .build()));

    var page = member.get(member.url() + "/metrics");
    for (var series : List.of("\"true\",type=\"Range\"} ", "\"true\",type=\"Txn\"} 1\n",
        "\"false\",type=\"Put\"} 1\n")) {
      assertTrue(page.contains("etcd_server_request_duration_seconds_count{success=" + series), series);
    }
  }

  @Test
  void a_slow_reader_sees_one_revision_until_that_is_compacted() {
    for (int i = 0; i < 10; i++) {
      var _ = kv.put(put("b", i, 1_100_000));
    }
    var before = kv.range(prefix("b").build());
    var stream = kv.rangeStream(prefix("b").build());
    var overtaken = kv.rangeStream(prefix("b").build());
    var chunks = new ArrayList<>(List.of(stream.next().getRangeResponse()));
    assertEquals(1, overtaken.next().getRangeResponse().getKvsCount(), "a chunk ends after 1 MiB");

    long revision = kv.deleteRange(DeleteRangeRequest.newBuilder().setKey(bytes("b/009")).build())
        .getHeader().getRevision();
    chunks.addAll(rest(stream));
    assertTrue(before.equals(merged(chunks)), "the chunks differ from the range before the deletion");

    var _ = kv.compact(CompactionRequest.newBuilder().setRevision(revision).build());
    assertEquals(EtcdError.COMPACTED.text(),
        assertThrows(StatusRuntimeException.class, () -> rest(overtaken)).getStatus().getDescription());
  }

  private static void assertFails(Status.Code code, RangeRequest.Builder request) {
    assertEquals(code,
        assertThrows(StatusRuntimeException.class, () -> rest(kv.rangeStream(request.build()))).getStatus().getCode());
  }

  private static void fill(String prefix, int keys, int valueBytes) {
    var txn = TxnRequest.newBuilder();
    for (int i = 0; i < keys; i++) {
      txn.addSuccess(RequestOp.newBuilder().setRequestPut(put(prefix, i, valueBytes)));
    }
    assertTrue(kv.txn(txn.build()).getSucceeded());
  }

  private static PutRequest put(String prefix, int number, int valueBytes) {
    return PutRequest.newBuilder().setKey(bytes("%s/%03d".formatted(prefix, number)))
        .setValue(bytes("v".repeat(valueBytes))).build();
  }

  private static RangeRequest.Builder prefix(String prefix) {
    return RangeRequest.newBuilder().setKey(bytes(prefix + "/")).setRangeEnd(bytes(prefix + "0"));
  }

  private static List<RangeResponse> rest(Iterator<RangeStreamResponse> stream) {
    var chunks = new ArrayList<RangeResponse>();
    stream.forEachRemaining(chunk -> chunks.add(chunk.getRangeResponse()));
    return chunks;
  }

  private static RangeResponse merged(List<RangeResponse> chunks) {
    var whole = RangeResponse.newBuilder();
    chunks.forEach(whole::mergeFrom);
    return whole.build();
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
