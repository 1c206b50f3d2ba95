package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.offline.Successor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The state of a cluster continues as a new cluster, at the address of one of its members. */
@Timeout(300)
final class SuccessorTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final byte[] KEY = {'k'};

  @TempDir
  Path home;

  private final CompletableFuture<Throwable> ending = new CompletableFuture<>();

  @Test
  void new_members_get_the_state_and_old_ones_are_expelled() throws Exception {
    try (var one = reserve(); var two = reserve()) {
      var both = "--initial-cluster=a=" + url(one) + ",b=" + url(two);
      var successor = new Successor(home.resolve("restored"));
      try (var a = start("a", "a", one, both); var b = start("b", "b", two, both)) {
        CompletableFuture.allOf(a.ready(), b.ready()).get();
        a.kv().put(KEY, KEY, 0, 0).get();
        successor.copyFrom(home.resolve("a"), Optional.empty()); // the write is only in the log
      }
      long first = successor.bootstrap(List.of(url(one)), List.of(), home.resolve("a"), NOW);
      assertEquals(NOW.toEpochMilli() * 1_000, first);

      try (var a = start("restored", "a", one)) {
        a.ready().get();
        try (var _ = start("b", "b", two, both)) {
          assertTrue(RunningMember.isRemoval(ending.get()));
        }
        a.members().addLearner(List.of(url(two))).get();
        try (var b = start("joined", "b", two, both, "--initial-cluster-state=existing")) {
          b.ready().get();
          assertEquals(first, b.kv().revision().get());
          assertEquals(1, b.kv().count(KEY, new byte[] {'l'}).get());
        }
      }
    }
  }

  private RunningMember start(String directory, String name, Socket port, String... more) throws Exception {
    var flags = new ArrayList<>(List.of("--name=" + name, "--data-dir=" + home.resolve(directory),
        "--listen-client-urls=http://127.0.0.1:0", "--advertise-client-urls=http://127.0.0.1:2379",
        "--listen-peer-urls=" + url(port), "--initial-advertise-peer-urls=" + url(port),
        "--strict-reconfig-check=false", "--election-timeout=3000"));
    flags.addAll(List.of(more));
    return RunningMember.start(
        ((Settings.Request.Start) Settings.read(flags, Map.of())).settings(), (_, cause) -> ending.complete(cause));
  }

  /** Nobody else is given this port, and a member may listen there. */
  private static Socket reserve() throws IOException {
    var port = new Socket();
    port.setReuseAddress(true);
    port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return port;
  }

  private static String url(Socket port) {
    return "http://127.0.0.1:" + port.getLocalPort();
  }
}
