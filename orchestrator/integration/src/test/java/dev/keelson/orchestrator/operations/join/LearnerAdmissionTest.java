package dev.keelson.orchestrator.operations.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.api.etcd.RunningMember;
import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.ReservedPort;
import dev.keelson.orchestrator.storage.StoreUnderTest;
import dev.keelson.orchestrator.storage.local.StoreMembers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With one real member, and learners that never start. */
class LearnerAdmissionTest {
  private Instant now = Instant.EPOCH;

  @Test
  void a_learner_that_stays_down_loses_its_place_and_the_next_one_gets_more_time(@TempDir Path data) throws Exception {
    try (RunningMember member = StoreUnderTest.member(data); var b = new ReservedPort(); var c = new ReservedPort();
        var d = new ReservedPort()) {
      var members = new StoreMembers(member.members());
      var admission = new LearnerAdmission(members, 1, () -> now);
      admit(admission, b);

      assertWaits(admission, c, Duration.ofSeconds(59));
      assertWaits(admission, c, Duration.ofSeconds(1));
      assertEquals(List.of(admit(admission, c)), learners(members));

      assertWaits(admission, d, Duration.ofSeconds(119));
      assertWaits(admission, d, Duration.ofSeconds(1));
      assertEquals(List.of(admit(admission, d)), learners(members));
    }
  }

  private void assertWaits(LearnerAdmission admission, ReservedPort peer, Duration untilNextRequest) {
    assertEquals(Reason.TOO_MANY_REQUESTS, assertThrows(Refusal.class, () -> admit(admission, peer)).reason());
    now = now.plus(untilNextRequest);
  }

  private static long admit(LearnerAdmission admission, ReservedPort peer) {
    return admission.admit("s" + peer.number(), List.of("http://127.0.0.1:" + peer.number()), () -> { });
  }

  private static List<Long> learners(StoreMembers members) {
    return members.list().stream().filter(LocalMember::learner).map(LocalMember::id).toList();
  }
}
