package dev.keelson.acceptance.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.wire.Wire;
import dev.keelson.api.proto.etcd.LeaseRevokeRequest;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.mvcc.KeyValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What our etcdctl has done before Java starts, and that Java continues from there. The server is a real etcd. */
@Tag("store")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HandoverIT {
  /** On a busy machine, etcd may need longer than the C program waits. That leaves the whole command to Java. */
  private static final int TRIES = 10;

  private static final String IN_LINE = "call=KV/Txn";

  private final Cluster cluster =
      Cluster.start(Program.reference(), 1, "--heartbeat-interval=10", "--election-timeout=100");
  private final Wire wire = Wire.to(cluster.member(0));
  private final Map<String, String> environment = Map.of("ETCDCTL_ENDPOINTS", cluster.endpoints());
  /** Of the current lock, election or key; each try has its own. */
  private String name = "";

  @AfterAll
  void stop() {
    wire.close();
    cluster.close();
  }

  @Test
  void a_signal_before_java_cancels_a_lock_that_waits(@TempDir Path home) throws Exception {
    try (var lock = begin(home, "lock NAME --ttl=600 echo held", IN_LINE, () -> put(name + "/holder", ""))) {
      assertEquals(2, candidates().size());
      lock.signal("INT");
      lock.startJava();
      assertEquals("Error: context canceled\nexit 1", lock.awaitExit());
      assertEquals(List.of(name + "/holder"), candidates().stream().map(HandoverIT::key).toList());
    }
  }

  @Test
  void a_signal_before_java_releases_a_lock_that_is_held(@TempDir Path home) throws Exception {
    try (var lock = begin(home, "lock NAME --ttl=600 -w fields", IN_LINE, () -> {})) {
      var key = key(candidates().getFirst());
      assertEquals("", lock.output(), "only Java prints this format");
      lock.signal("TERM");
      lock.startJava();
      var output = lock.awaitExit();
      assertTrue(output.contains(key) && output.endsWith("\nexit 0"), output);
      assertEquals(List.of(), candidates());
    }
  }

  @Test
  void a_leader_is_printed_without_java_and_only_once(@TempDir Path home) throws Exception {
    try (var elect = hold(home, "elect NAME me")) {
      var printed = key(candidates().getFirst()) + "\nme\n";
      elect.signal("INT");
      startJavaIfNeeded(elect);
      assertEquals(printed + "exit 0", elect.awaitExit());
      assertEquals(List.of(), candidates());
    }
  }

  @Test
  void java_retries_a_failed_release_and_prints_nothing_again(@TempDir Path home) throws Exception {
    try (var lock = hold(home, "lock NAME --ttl=600")) {
      var key = key(candidates().getFirst());
      cluster.member(0).kill();
      cluster.member(0).restart();
      lock.signal("TERM");
      assertTrue(lock.awaitHandover().contains("status=0"));
      lock.startJava();
      assertEquals(key + "\n\nexit 0", lock.awaitExit());
      assertEquals(List.of(), candidates());
    }
  }

  @Test
  void a_holder_reports_the_loss_of_its_lease_without_java(@TempDir Path home) throws Exception {
    try (var lock = hold(home, "lock NAME --ttl=9")) {
      var own = candidates().getFirst();
      var _ = wire.lease().leaseRevoke(LeaseRevokeRequest.newBuilder().setID(own.getLease()).build());
      assertEquals(key(own) + "\n\nError: session expired\nexit 1", lock.awaitExit());
    }
  }

  @Test
  void a_holder_notices_the_expiry_while_an_endpoint_drops_its_packets(@TempDir Path home) throws Exception {
    // Linux drops further connection requests once the backlog, plus one, is waiting.
    try (var deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var _ = new Socket(deaf.getInetAddress(), deaf.getLocalPort());
        var _ = new Socket(deaf.getInetAddress(), deaf.getLocalPort());
        var lock = hold(home, "lock NAME --ttl=9", cluster.endpoints() + ",http://127.0.0.1:" + deaf.getLocalPort())) {
      var key = key(candidates().getFirst());
      cluster.member(0).kill();
      try {
        assertEquals(key + "\n\nError: session expired\nexit 1", lock.awaitExit());
      } finally {
        cluster.member(0).restart();
      }
    }
  }

  @Test
  void a_lease_that_ends_before_java_is_replaced_and_the_command_inherits_nothing(@TempDir Path home)
      throws Exception {
    var words = "lock NAME --ttl=600 --hex -- bash -c 'cat; echo $ETCD_LOCK_KEY >key; env | grep KEELSON_ETCDCTL;"
        + " exec grep SigBlk /proc/self/status'";
    try (var lock = begin(home, words, IN_LINE, () -> {})) {
      var first = candidates().getFirst();
      var _ = wire.lease().leaseRevoke(LeaseRevokeRequest.newBuilder().setID(first.getLease()).build());
      lock.startJava();
      assertEquals("SigBlk:\t0000000000000000\nexit 0", lock.awaitExit());
      assertTrue(lock.read("key").startsWith(name + "/"));
      assertNotEquals(key(first), lock.read("key").strip());
    }
  }

  @Test
  void in_java_alone_a_signal_leaves_the_lock_to_its_command(@TempDir Path home) throws Exception {
    name = "java";
    var words = "lock java --ttl=600 -- sh -c 'mkfifo end; exec 9<>end; echo held; read _ <&9; echo done'";
    try (var lock = new LateJava(home, words,
        Map.of("ETCDCTL_ENDPOINTS", cluster.endpoints(), "KEELSON_QUICK", "no"))) {
      lock.startJava();
      lock.awaitOutput("held");
      lock.signal("TERM");
      assertEquals(1, candidates().size());
      lock.write("end");
      assertEquals("held\ndone\nexit 0", lock.awaitExit());
      assertEquals(List.of(), candidates());
    }
  }

  @Test
  void a_watch_gets_the_events_from_before_java(@TempDir Path home) throws Exception {
    try (var watch = begin(home, "watch NAME -w fields", "revision=", () -> put(name, "earlier"))) {
      put(name, "meanwhile");
      watch.startJava();
      watch.awaitOutput("meanwhile");
      assertFalse(watch.output().contains("earlier"), watch::output);
    }
  }

  @Test
  void a_plain_watch_needs_java_only_to_reconnect_and_repeats_nothing(@TempDir Path home) throws Exception {
    var first = put("plain", "1");
    var printed = "PUT\nplain\n1\n";
    for (int tried = 0; tried < TRIES; tried++) {
      try (var watch = new LateJava(home, "watch plain --prev-kv --rev=" + first, environment)) {
        Await.until("an event", CommandRun.LIMIT, watch::output,
            () -> watch.output().equals(printed) || !watch.read("notes").isEmpty());
        if (watch.output().equals(printed)) {
          cluster.member(0).kill();
          cluster.member(0).restart();
          put("plain", "2");
          watch.startJava();
          watch.awaitOutput("\n2\n");
          assertEquals(printed + "PUT\nplain\n1\nplain\n2\n", watch.output());
          return;
        }
      }
    }
    throw new AssertionError("the C program never printed the event");
  }

  /** Returns when Java is about to start, with this note from the C program. */
  private LateJava begin(Path home, String words, String note, Runnable prepare) throws IOException {
    var notes = "";
    for (int tried = 0; tried < TRIES; tried++) {
      name = home.getFileName() + "-" + tried;
      prepare.run();
      var run = new LateJava(home, words.replace("NAME", name), environment);
      notes = run.awaitHandover();
      if (notes.contains(note)) {
        return run;
      }
      run.close();
    }
    throw new AssertionError("the C program never got as far as " + note + ": " + notes);
  }

  /** Returns when the C program has printed its key. */
  private LateJava hold(Path home, String words) throws IOException {
    return hold(home, words, cluster.endpoints());
  }

  private LateJava hold(Path home, String words, String endpoints) throws IOException {
    for (int tried = 0; tried < TRIES; tried++) {
      name = home.getFileName() + "-" + tried;
      var run = new LateJava(home, words.replace("NAME", name), Map.of("ETCDCTL_ENDPOINTS", endpoints));
      Await.until("the key", CommandRun.LIMIT, run::output, () -> !(run.output() + run.read("notes")).isEmpty());
      if (!run.output().isEmpty()) {
        return run;
      }
      run.close();
    }
    throw new AssertionError("the C program never held " + name);
  }

  /** The C program leaves the release to Java if a busy etcd is slow to respond. */
  private static void startJavaIfNeeded(LateJava run) throws IOException {
    Await.until("the release", CommandRun.LIMIT, run::output, () -> !run.isAlive() || !run.read("notes").isEmpty());
    if (run.isAlive()) {
      run.startJava();
    }
  }

  private long put(String key, String value) {
    var request = PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build();
    return wire.kv().withWaitForReady().put(request).getHeader().getRevision();
  }

  private List<KeyValue> candidates() {
    var request = RangeRequest.newBuilder().setKey(bytes(name + "/")).setRangeEnd(bytes(name + "0")).build();
    return wire.kv().withWaitForReady().range(request).getKvsList();
  }

  private static String key(KeyValue pair) {
    return pair.getKey().toStringUtf8();
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
