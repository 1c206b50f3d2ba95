package dev.keelson.acceptance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import dev.keelson.acceptance.wire.Wire;
import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.mvcc.KeyValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commands of our etcdctl that run for long. */
@Tag("store")
final class LongCommandsIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  @Test
  void a_mirror_has_what_was_there_and_what_comes() {
    try (var cluster = Cluster.start(Program.underTest(), 1);
        var copy = Cluster.start(Program.reference(), 1);
        var from = Wire.to(cluster.member(0));
        var to = Wire.to(copy.member(0))) {
      put(from, "/mirrored/1", "old");
      put(from, "/other", "stays");
      var mirror = etcdctl(cluster, "make-mirror", "--prefix=/mirrored/", copy.member(0).endpoint());
      try {
        Await.until("the old key is there", LIMIT, mirror::tail, () -> all(to).equals("/mirrored/1=old"));
        put(from, "/mirrored/2", "new");
        var _ = from.kv().deleteRange(DeleteRangeRequest.newBuilder().setKey(bytes("/mirrored/1")).build());
        Await.until("changes are there", LIMIT, mirror::tail, () -> all(to).equals("/mirrored/2=new"));
      } finally {
        mirror.kill();
      }
    }
  }

  @Test
  void a_check_of_its_memory_passes() {
    check("datascale", "PASS: Approximate system memory used");
  }

  /** It writes for a minute. Whether it passes depends on what else the machine does. */
  @Test
  void a_check_of_its_speed_gives_a_verdict() {
    try (var cluster = Cluster.start(Program.underTest(), 1)) {
      var check = etcdctl(cluster, "check", "perf", "--load=s");
      int exit = check.awaitExit(LIMIT);
      assertTrue(check.log().contains("Throughput"), check::tail);
      assertEquals(exit == 0 ? "PASS" : "FAIL", check.log().strip().lines().toList().getLast(), check::tail);
    }
  }

  @Tag("soak")
  @Test
  void a_check_of_its_speed_passes() {
    check("perf", "PASS");
  }

  private static void check(String what, String verdict) {
    try (var cluster = Cluster.start(Program.underTest(), 1)) {
      var check = etcdctl(cluster, "check", what, "--load=s");
      assertEquals(0, check.awaitExit(LIMIT), check::tail);
      assertTrue(check.log().contains(verdict), check::tail);
    }
  }

  private static ServerProcess etcdctl(Cluster cluster, String... words) {
    var command = new ArrayList<>(List.of(
        Program.etcdctlUnderTest().toString(), "--endpoints=" + cluster.member(0).endpoint()));
    command.addAll(List.of(words));
    return ServerProcess.start(command, Map.of("ETCDCTL_API", "3"), cluster.home());
  }

  private static void put(Wire wire, String key, String value) {
    var _ = wire.kv().put(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build());
  }

  private static String all(Wire wire) {
    var range = RangeRequest.newBuilder().setKey(bytes("\0")).setRangeEnd(bytes("\0")).build();
    return wire.kv().range(range).getKvsList().stream().map(LongCommandsIT::text).collect(Collectors.joining(" "));
  }

  private static String text(KeyValue pair) {
    return pair.getKey().toStringUtf8() + "=" + pair.getValue().toStringUtf8();
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
