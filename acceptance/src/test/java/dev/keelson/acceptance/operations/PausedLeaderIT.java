package dev.keelson.acceptance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.wire.Wire;
import dev.keelson.api.proto.etcd.PutRequest;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A long garbage collection or a suspended machine costs no election, unless other members have started one. */
@Tag("store")
final class PausedLeaderIT {
  /** Longer than any election timeout that a member draws. */
  private static final Duration PAUSE = Duration.ofMillis(2_500);

  @Test
  void the_only_member_keeps_its_term_through_pauses() throws InterruptedException {
    try (var cluster = Cluster.start(Program.ours(), 1); var wire = Wire.to(cluster.member(0))) {
      var member = cluster.member(0);
      var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
      long term = wire.kv().put(put).getHeader().getRaftTerm();

      pause(member);
      pause(member); // once it reports this one, it has done everything about the first

      assertEquals(term, wire.kv().put(put).getHeader().getRaftTerm(), member::log);
    }
  }

  private static void pause(Member member) throws InterruptedException {
    long before = pausesReported(member);
    member.pause();
    try {
      Thread.sleep(PAUSE); // the fault itself
    } finally {
      member.resume();
    }
    Await.until("it reports the pause", Duration.ofMinutes(1), member::log, () -> pausesReported(member) > before);
  }

  private static long pausesReported(Member member) {
    return member.running().log().lines().filter(line -> line.contains("Detected pause")).count();
  }
}
