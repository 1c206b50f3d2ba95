package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.bolt.BoltWriter;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.local.LocalKv;
import dev.keelson.api.proto.mvcc.KeyValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One member brings the data of an etcd, another one has none and serves clients meanwhile. */
class TakeoverRaceTest {
  private static final int KEYS = 60;
  private static final int VALUE_BYTES = 200_000;

  @TempDir
  Path home;

  @Test
  @Timeout(180)
  void a_write_in_between_costs_no_key() throws Exception {
    try (var first = reserve(); var second = reserve()) {
      writeDatabase(Files.createDirectories(home.resolve("m1/member/snap")).resolve("db"), KEYS);
      var cluster = "--initial-cluster=m1=" + url(first) + ",m2=" + url(second);
      var importing = CompletableFuture.supplyAsync(() -> start("m1", url(first), cluster));
      try (var other = start("m2", url(second), cluster)) {
        other.ready().get(60, TimeUnit.SECONDS);
        while (count(other.kv()) == 0) {
          Thread.onSpinWait();
        }
        while (!isWritten(other.kv())) {
          Thread.onSpinWait();
        }
        assertEquals(KEYS, count(other.kv()));
        importing.get(60, TimeUnit.SECONDS).close();
      }
    }
  }

  @Test
  @Timeout(180)
  void a_member_whose_keys_came_too_late_does_not_serve_without_them() throws Exception {
    try (var first = reserve(); var second = reserve(); var third = reserve()) {
      var cluster = "--initial-cluster=m1=" + url(first) + ",m2=" + url(second) + ",m3=" + url(third);
      try (var _ = start("m2", url(second), cluster); var other = start("m3", url(third), cluster)) {
        other.ready().get(60, TimeUnit.SECONDS);
        assertTrue(isWritten(other.kv()));
        writeDatabase(Files.createDirectories(home.resolve("m1/member/snap")).resolve("db"), KEYS);
        for (int tries = 0; tries < 2; tries++) { // nor when it is started again
          var refused = assertThrows(IllegalStateException.class, () -> start("m1", url(first), cluster));
          assertTrue(String.valueOf(refused.getMessage()).contains("this cluster accepted writes before"),
              refused::toString);
        }
      }
    }
  }

  @Test
  @Timeout(180)
  void a_member_whose_etcd_had_no_keys_can_come_late() throws Exception {
    try (var first = reserve(); var second = reserve(); var third = reserve()) {
      var cluster = "--initial-cluster=m1=" + url(first) + ",m2=" + url(second) + ",m3=" + url(third);
      try (var _ = start("m2", url(second), cluster); var other = start("m3", url(third), cluster)) {
        other.ready().get(60, TimeUnit.SECONDS);
        assertTrue(isWritten(other.kv()));
        writeDatabase(Files.createDirectories(home.resolve("m1/member/snap")).resolve("db"), 0);
        try (var late = start("m1", url(first), cluster)) {
          late.ready().get(60, TimeUnit.SECONDS);
          assertTrue(isWritten(late.kv()));
        }
      }
    }
  }

  private RunningMember start(String name, String peerUrl, String cluster) {
    try {
      var request = Settings.read(List.of("--name=" + name, "--data-dir=" + home.resolve(name), cluster,
          "--listen-client-urls=http://127.0.0.1:0", "--advertise-client-urls=http://127.0.0.1:2379",
          "--listen-peer-urls=" + peerUrl, "--initial-advertise-peer-urls=" + peerUrl,
          "--heartbeat-interval=1000", "--election-timeout=10000"), Map.of());
      return RunningMember.start(assertInstanceOf(Settings.Request.Start.class, request).settings(), (_, _) -> { });
    } catch (Exception refused) {
      throw new IllegalStateException(refused.getMessage(), refused);
    }
  }

  /** Nobody else is given this port, and who names it may listen there. */
  private static Socket reserve() throws IOException {
    var port = new Socket();
    port.setReuseAddress(true);
    port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return port;
  }

  private static String url(Socket port) {
    return "http://127.0.0.1:" + port.getLocalPort();
  }

  private static long count(LocalKv kv) throws Exception {
    return kv.count(octets("key/"), octets("key0")).get(60, TimeUnit.SECONDS);
  }

  private static boolean isWritten(LocalKv kv) throws InterruptedException {
    try {
      kv.put(octets("own"), octets("v"), 0, 0).get();
      return true;
    } catch (ExecutionException refused) {
      assertTrue(String.valueOf(refused.getMessage()).contains("is being imported"), refused::toString);
      return false;
    }
  }

  private static void writeDatabase(Path path, int keys) throws IOException {
    try (var file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      new BoltWriter(file).bucket("key", rows -> {
        for (int i = 0; i < keys; i++) {
          rows.put(row(2 + i), version("key/" + i, 2 + i).toByteArray());
        }
      }).finish();
    }
  }

  private static KeyValue version(String key, long revision) {
    return KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(key)).setCreateRevision(revision)
        .setModRevision(revision).setVersion(1).setValue(ByteString.copyFrom(new byte[VALUE_BYTES])).build();
  }

  private static byte[] row(long revision) {
    return ByteBuffer.allocate(2 * Long.BYTES + 1).putLong(revision).put((byte) '_').putLong(0).array();
  }

  private static byte[] octets(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
