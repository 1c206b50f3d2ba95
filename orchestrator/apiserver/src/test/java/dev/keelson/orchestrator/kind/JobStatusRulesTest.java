package dev.keelson.orchestrator.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.release.Release;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobStatusRulesTest {
  private static final RuleErrors JOBS = RuleErrors.namespaced("batch", "Job");

  private static String job(String spec, String status) {
    return "{metadata: {resourceVersion: '1'}, spec: {" + spec + "}, status: {" + status + "}}";
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      ready: 1 | cannot set more ready pods than active
      failedIndexes: '0' | when backoffLimitPerIndex is null
      uncountedTerminatedPods: {succeeded: [a], failed: [a]} | failed[0]: Duplicate value
      completionTime: '2026-01-01T00:00:00Z' | there is no Complete=True condition
      conditions: [{type: Failed, status: 'True'}] | without the FailureTarget=true condition
      terminating: 1, conditions: [{type: Failed, status: 'True'}] | terminating>0 is invalid for finished job
      uncountedTerminatedPods: {failed: [a]}, conditions: [{type: Failed, status: 'True'}] | must be empty for finished
      """)
  void an_inconsistent_status_is_refused_after_1_32(String status, String error) {
    var errors = JOBS.status(job("", ""), job("", status));
    assertTrue(errors.contains(error), errors);
    assertEquals("", JOBS.in(Release.V1_32).status(job("", ""), job("", status)));
  }

  @Test
  void only_an_elastic_job_may_lose_successes() {
    var elastic = "completionMode: Indexed, completions: 2, parallelism: 2";
    var before = "succeeded: 2, completedIndexes: '0,3'";
    var after = "succeeded: 1, completedIndexes: '0'";
    assertEquals("", JOBS.status(job(elastic, before), job(elastic, after)));
    var fixed = "completionMode: Indexed, completions: 4, parallelism: 2";
    assertEquals("status.succeeded: Invalid value: 1: cannot decrease the succeeded counter",
        JOBS.status(job(fixed, before), job(fixed, after)));
  }
}
