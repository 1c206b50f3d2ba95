package dev.keelson.acceptance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import dev.keelson.acceptance.wire.Wire;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.StatusRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SIGTERM: the member ends, another leads at once, nothing that was acknowledged is gone. */
@Tag("store")
final class StopIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  @Test
  void a_leader_that_is_told_to_stop_hands_over_and_ends() {
    try (var cluster = Cluster.start(Program.underTest(), 3)) {
      var leader = leader(cluster);
      var other = cluster.members().stream().filter(member -> member != leader).findFirst().orElseThrow();
      try (var wire = Wire.to(other)) {
        Await.until("a write before", LIMIT, cluster::logs, () -> wire.kv().put(put("before")).hasHeader());
        long begin = System.nanoTime();
        var stopped = leader.stop();
        Await.until("a write on " + other.name(), LIMIT, cluster::logs,
            () -> wire.kv().put(put("after")).hasHeader());
        var written = Duration.ofNanos(System.nanoTime() - begin);
        System.out.printf("stop: the leader ended in %d ms, the next write was acknowledged %d ms after SIGTERM%n",
            stopped.toMillis(), written.toMillis());
        assertNotEquals(leader, leader(cluster));
      }
      leader.restart();
    }
  }

  /** A shell tells of a signal, and not of the exit code that stands for one. */
  @Test
  void whoever_has_started_a_member_sees_that_a_signal_ended_it(@TempDir Path home) {
    var client = "http://127.0.0.1:" + Ports.free();
    var shell = ServerProcess.start(List.of("bash", "-c", "\"$0\" \"$@\"; true",
        Program.underTest().executable().toString(), "--listen-client-urls=" + client,
        "--advertise-client-urls=" + client, "--listen-peer-urls=http://127.0.0.1:" + Ports.free()),
        Map.of("LC_ALL", "C"), home);
    try {
      assertTrue(shell.awaitReady(LIMIT), shell::tail);
      children(shell).forEach(ProcessHandle::destroy);
      assertEquals(0, shell.awaitExit(LIMIT));
      assertTrue(shell.tail().contains("Terminated"), shell::tail);
    } finally {
      children(shell).forEach(ProcessHandle::destroyForcibly);
    }
  }

  private static Stream<ProcessHandle> children(ServerProcess of) {
    return ProcessHandle.of(of.pid()).stream().flatMap(ProcessHandle::children);
  }

  private static PutRequest put(String key) {
    return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
  }

  private static Member leader(Cluster cluster) {
    var found = new Member[1];
    Await.until("a leader", LIMIT, cluster::logs, () -> {
      for (var member : cluster.members()) {
        if (member.isAlive() && leads(member)) {
          found[0] = member;
        }
      }
      return found[0] != null;
    });
    assertTrue(found[0].isAlive());
    return found[0];
  }

  private static boolean leads(Member member) {
    try (var wire = Wire.to(member)) {
      var status = wire.maintenance().status(StatusRequest.getDefaultInstance());
      return status.getLeader() == status.getHeader().getMemberId();
    }
  }
}
