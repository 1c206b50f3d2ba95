package dev.keelson.acceptance.faults;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.machine.Machine;
import dev.keelson.acceptance.machine.Machines;
import dev.keelson.acceptance.wire.Wire;
import dev.keelson.api.proto.etcd.PutRequest;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A disk may hang for as long as it likes, also the leader's. Needs root, for disks of their own. */
@Tag("store")
final class StalledLeaderIT {
  private static final Duration STALL = Duration.ofSeconds(60);
  private static final Duration CALL_LIMIT = Duration.ofSeconds(10);

  @Test
  void others_go_on_when_the_leaders_disk_does_not_answer() {
    Machines.assumePossible();
    try (var machines = Machines.start(3); var cluster = Cluster.prepare(
        Program.underTest(), machines.all().stream().map(Machine::place).toList())) {
      cluster.members().forEach(Member::start);
      cluster.members().forEach(Member::awaitReady);
      var operator = new Operator(cluster);
      var ranks = operator.membersByRank();
      var stalled = machines.machine(cluster.members().indexOf(ranks.getFirst())).disk().stall(STALL);
      for (long end = System.nanoTime() + STALL.dividedBy(3).toNanos(); System.nanoTime() < end;) {
        write(cluster, ranks.getLast()); // the first ones before it stalls
      }
      assertFalse(stalled.isDone(), () -> "writes waited for the disk\n" + cluster.logs());
      stalled.join();
      Await.until("who has led serves again", STALL, cluster::logs, () -> operator.isServedBy(ranks.getFirst()));
    }
  }

  private static void write(Cluster cluster, Member at) {
    Await.until("a write is acknowledged", STALL.multipliedBy(2), cluster::logs, () -> {
      try (var wire = Wire.to(at, CALL_LIMIT)) {
        return wire.kv().put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build()).hasHeader();
      }
    });
  }
}
