package dev.keelson.orchestrator.controller.job;

import static dev.keelson.orchestrator.controller.job.JobFixtures.job;
import static dev.keelson.orchestrator.controller.job.JobFixtures.pod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.types.batch.v1.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class JobStatusDraftTest {
  private static final Job THREE = job("parallelism: 3, completions: 3", "");

  private static JobStatusDraft open(Job job, Optional<JobResult> ending, JobPod... pods) {
    var observed = JobFixtures.observed(job, pods);
    return new JobStatusDraft(observed, Tally.of(observed), ending, PlanProgress.NONE);
  }

  private static Set<String> uids(JobStatusDraft draft) {
    return draft.releasable().stream().map(JobPod::uid).collect(Collectors.toSet());
  }

  @Test
  void an_ended_pod_is_written_down_before_it_is_counted() {
    var draft = open(THREE, Optional.empty(), pod("a", "Succeeded"), pod("b", "Failed"), pod("c", "Running ready"));
    assertEquals(new Uncounted(List.of("a"), List.of("b")), Uncounted.of(draft.status()));
    assertEquals(0, draft.status().json().path("succeeded").asInt());
    assertEquals(1, draft.status().json().path("active").asInt());
    assertEquals(1, draft.status().json().path("ready").asInt());
    assertEquals(Set.of("a", "b"), uids(draft));

    draft.countAsReleased(Set.of("a", "b"));
    assertTrue(Uncounted.of(draft.status()).isEmpty());
    assertEquals(1, draft.status().json().path("succeeded").asInt());
    assertEquals(1, draft.status().json().path("failed").asInt());
  }

  @Test
  void a_pod_that_keeps_its_finalizer_stays_uncounted() {
    var draft = open(THREE, Optional.empty(), pod("a", "Succeeded"), pod("b", "Succeeded"));
    draft.countAsReleased(Set.of("b"));
    assertEquals(new Uncounted(List.of("a"), List.of()), Uncounted.of(draft.status()));
    assertEquals(1, draft.status().json().path("succeeded").asInt());
  }

  @Test
  void what_was_written_down_is_not_written_down_again() {
    var job = job("parallelism: 3, completions: 3", "uncountedTerminatedPods: {succeeded: ['a', 'x']}");
    var draft = open(job, Optional.empty(), pod("a", "Succeeded"));
    assertEquals(new Uncounted(List.of("a"), List.of()), Uncounted.of(draft.status()));
    assertEquals(1, draft.status().json().path("succeeded").asInt());
    assertEquals(Set.of("a"), uids(draft));
  }

  @Test
  void a_pod_without_finalizer_has_been_counted() {
    var job = job("parallelism: 3, completions: 3", "succeeded: 1");
    var draft = open(job, Optional.empty(), pod("a", "Succeeded released"));
    assertEquals(1, draft.status().json().path("succeeded").asInt());
    assertTrue(draft.releasable().isEmpty());
  }

  @Test
  void a_success_of_an_index_is_known_by_its_index() {
    var job = job("completionMode: 'Indexed', parallelism: 3, completions: 9", "completedIndexes: '0,1', succeeded: 2");
    var draft = open(job, Optional.empty(), pod("a", "Succeeded index=2"), pod("b", "Succeeded index=1"));
    assertEquals("0-2", draft.status().json().path("completedIndexes").asText());
    assertEquals(3, draft.status().json().path("succeeded").asInt());
    assertTrue(Uncounted.of(draft.status()).isEmpty());
    assertEquals(Set.of("a", "b"), uids(draft));
  }

  @Test
  void an_index_is_either_completed_or_failed() {
    var job = job("completionMode: 'Indexed', parallelism: 4, completions: 4, backoffLimitPerIndex: 0",
        "completedIndexes: '0', failedIndexes: '1', succeeded: 1");
    var draft = open(job, Optional.empty(), pod("a", "Failed index=0"), pod("b", "Succeeded index=1"),
        pod("c", "Failed index=2"), pod("d", "Succeeded index=2"));
    assertEquals("0,2", draft.status().json().path("completedIndexes").asText());
    assertEquals("1", draft.status().json().path("failedIndexes").asText());
    assertEquals(Set.of("a", "b", "c", "d"), uids(draft));
  }

  @Test
  void the_last_failure_of_an_index_waits_for_its_successor() {
    var job = job("completionMode: 'Indexed', parallelism: 3, completions: 3, backoffLimitPerIndex: 2", "");
    var failed = pod("a", "Failed index=0 failures=0");
    assertEquals(Set.of(), uids(open(job, Optional.empty(), failed)));
    assertEquals(Set.of("a"), uids(open(job, Optional.empty(), failed, pod("b", "Pending index=0 failures=1"))));
  }

  @Test
  void pods_that_a_failed_job_stops_are_failed() {
    var ending = new JobResult(true, "DeadlineExceeded", "m");
    var draft = open(THREE, Optional.of(ending), pod("a", "Running deleting"), pod("b", "Succeeded"));
    assertEquals(new Uncounted(List.of("b"), List.of("a")), Uncounted.of(draft.status()));
    assertEquals("DeadlineExceeded",
        draft.status().condition("FailureTarget").orElseThrow().json().path("reason").asText());
    draft.countAsReleased(Set.of("a", "b"));
    assertEquals(Optional.empty(), draft.putFinalCondition(), "one is still going away");
  }

  @Test
  void a_job_is_declared_finished_when_nothing_of_it_is_left() {
    var draft = open(THREE, Optional.of(JobResult.completed()), pod("a", "Succeeded"));
    assertEquals(Optional.empty(), draft.putFinalCondition(), "a pod is not counted yet");
    draft.countAsReleased(Set.of("a"));
    assertEquals(Optional.of(JobResult.completed()), draft.putFinalCondition());
    assertEquals(List.of("SuccessCriteriaMet", "Complete"), types(draft));
    assertEquals("2026-01-01T12:00:00Z", draft.status().json().path("completionTime").asText());
  }

  @Test
  void a_job_does_not_complete_before_its_start() {
    var ahead = THREE.tree().deepCopy();
    ahead.withObjectProperty("status").put("startTime", "2026-01-01T13:00:00Z");
    var draft = open(Job.of(ahead), Optional.of(JobResult.completed()));
    assertEquals(Optional.of(JobResult.completed()), draft.putFinalCondition());
    assertEquals("2026-01-01T13:00:00Z", draft.status().json().path("completionTime").asText());
  }

  private static List<String> types(JobStatusDraft draft) {
    var types = new ArrayList<String>();
    draft.status().json().path("conditions").forEach(condition -> types.add(condition.path("type").asText()));
    return types;
  }

  @Test
  void a_pass_writes_down_no_more_than_fits_a_status() {
    var pods = new JobPod[JobStatusDraft.UNCOUNTED_MAX + 5];
    for (int i = 0; i < pods.length; i++) {
      pods[i] = pod("p" + i, "Succeeded");
    }
    var draft = open(job("parallelism: 3, completions: 3000", ""), Optional.empty(), pods);
    assertEquals(JobStatusDraft.UNCOUNTED_MAX, Uncounted.of(draft.status()).size());
    assertEquals(JobStatusDraft.UNCOUNTED_MAX, draft.releasable().size());
  }

  @Test
  void a_resumed_job_has_its_whole_time_again() {
    var job = job("suspend: false", "conditions: [{type: 'Suspended', status: 'True'}]");
    var status = job.editStatus();
    assertEquals(Optional.of(Suspension.RESUMED), Suspension.write(status, false, JobFixtures.NOW));
    assertEquals("2026-01-01T12:00:00Z", status.json().path("startTime").asText());
    assertEquals(Optional.empty(), Suspension.write(status, false, JobFixtures.NOW));
    assertEquals(Optional.of(Suspension.SUSPENDED), Suspension.write(status, true, JobFixtures.NOW));
    assertFalse(status.json().has("startTime"));
    assertFalse(Jobs.isNew(job), "its counters may be ahead of the cache of pods");
  }
}
