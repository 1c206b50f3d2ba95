package dev.keelson.agent.volume.job;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.Peer;
import dev.keelson.orchestrator.volume.data.Repository;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JobRulesTest {
  private static Set<String> locks(Job.Kind kind) {
    var item = new JobItem("v", 0, false, "v", "", List.of());
    return JobRules.locks(new Job("j", kind, "t", List.of(item), Repository.NONE, Peer.NONE));
  }

  @ParameterizedTest
  @CsvSource({"CHECK", "REHEARSE", "FORGET"})
  void work_on_a_repository_waits_for_a_backup_but_keeps_no_stopped_pod_waiting(Job.Kind kind) {
    assertFalse(Collections.disjoint(locks(kind), locks(Job.Kind.BACKUP)));
    for (var step : List.of(Job.Kind.RECEIVE, Job.Kind.SEAL, Job.Kind.SEND_LAST, Job.Kind.FLUSH, Job.Kind.ACTIVATE)) {
      assertTrue(Collections.disjoint(locks(kind), locks(step)), step::name);
    }
  }
}
