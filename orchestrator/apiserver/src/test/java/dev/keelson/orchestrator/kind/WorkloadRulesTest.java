package dev.keelson.orchestrator.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.release.Release;
import org.junit.jupiter.api.Test;

final class WorkloadRulesTest {
  private static final RuleErrors DEPLOYMENTS = RuleErrors.namespaced("apps", "Deployment").in(Release.V1_32);
  private static final String DEPLOYMENT = """
      spec:
        selector: {matchLabels: {%s}}
        template:
          metadata: {labels: {inovex: class}}
          spec: {containers: [{name: c, image: i}]%s}
      """;

  @Test
  void a_selector_has_to_find_its_pods_and_stays() {
    assertEquals("", DEPLOYMENTS.created(DEPLOYMENT.formatted("inovex: class", "")));
    assertEquals("""
        spec.template.metadata.labels: Invalid value: {"inovex":"class"}: `selector` does not match template `labels`
        spec.selector: Invalid value: {"matchLabels":{"a":"b","inovex":"class"}}: field is immutable""",
        DEPLOYMENTS.updated(DEPLOYMENT.formatted("inovex: class", ""),
            DEPLOYMENT.formatted("inovex: class, a: b", "")));
  }

  /** Whoever mistypes an index would have a job that is done after its first pod. */
  @Test
  void a_success_policy_names_indexes_that_the_job_has() {
    var job = """
        spec:
          completionMode: Indexed
          completions: 5
          successPolicy: {rules: [{%s}]}
          selector: {matchLabels: {a: b}}
          template:
            metadata: {labels: {a: b}}
            spec: {restartPolicy: Never, containers: [{name: c, image: i}]}
        """;
    var jobs = RuleErrors.namespaced("batch", "Job").in(Release.V1_32);
    assertEquals("", jobs.created(job.formatted("succeededIndexes: '0,2-4', succeededCount: 4")));
    assertEquals("spec.successPolicy.rules[0].succeededIndexes: Invalid value: \"0 - 2\": error parsing"
        + " succeededIndexes: cannot convert string to integer for index: \"0 \"",
        jobs.created(job.formatted("succeededIndexes: '0 - 2'")));
    assertEquals("spec.successPolicy.rules[0].succeededIndexes: Invalid value: \"3-5\": error parsing"
        + " succeededIndexes: too large index: \"5\"", jobs.created(job.formatted("succeededIndexes: '3-5'")));
    assertEquals("spec.successPolicy.rules[0].succeededCount: Invalid value: 3: must be less than or equal to 2 (the"
        + " number of indexes in the specified succeededIndexes field)",
        jobs.created(job.formatted("succeededIndexes: '1,3', succeededCount: 3")));
  }

  @Test
  void an_empty_completion_mode_is_not_indexed_in_1_32() {
    var job = """
        spec:
          completionMode: ''
          backoffLimitPerIndex: 1
          selector: {matchLabels: {a: b}}
          template:
            metadata: {labels: {a: b}}
            spec: {restartPolicy: Never, containers: [{name: c, image: i}]}
        """;
    assertEquals("spec.backoffLimitPerIndex: Invalid value: 1: requires indexed completion mode",
        RuleErrors.namespaced("batch", "Job").in(Release.V1_32).created(job));
  }

  @Test
  void a_large_job_must_limit_the_indexes_that_can_fail() {
    var cronJob = """
        spec:
          schedule: '@daily'
          jobTemplate:
            metadata: {labels: {'not checked': a}}
            spec:
              {completionMode: Indexed, completions: 100001, backoffLimitPerIndex: 1, maxFailedIndexes: %d,
               template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}
        """;
    var cronJobs = RuleErrors.namespaced("batch", "CronJob");
    assertEquals("", cronJobs.created(cronJob.formatted(10_000)));
    assertEquals("spec.jobTemplate.spec.maxFailedIndexes: Invalid value: 10001: must be less than or equal to 10000"
        + " when completions are above 100000 and used with backoff limit per index",
        cronJobs.created(cronJob.formatted(10_001)));
  }

  @Test
  void deployments_run_for_ever() {
    assertEquals("""
        spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"
        spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in ReplicaSet is not Supported""",
        DEPLOYMENTS.created(DEPLOYMENT.formatted("inovex: class", ", restartPolicy: Never, activeDeadlineSeconds: 5")));
  }

  @Test
  void a_deployment_needs_a_selector() {
    assertEquals("""
        spec.selector: Required value
        spec.template.metadata.labels: Invalid value: null: `selector` does not match template `labels`
        spec.template.spec.containers: Required value""",
        DEPLOYMENTS.created("{spec: {template: {spec: {containers: []}}}}"));
    assertEquals("spec.selector: Invalid value: {}: empty selector is invalid for deployment",
        DEPLOYMENTS.created("{spec: {selector: {}, template: {spec: {containers: [{name: c, image: i}]}}}}"));
  }

  @Test
  void a_rollout_has_to_be_able_to_move() {
    var given = DEPLOYMENT.formatted("inovex: class", "") + "  strategy: {rollingUpdate: {maxSurge: %s,"
        + " maxUnavailable: %s}}\n";
    assertEquals("spec.strategy.rollingUpdate.maxUnavailable: Invalid value: 0: may not be 0 when `maxSurge` is 0",
        DEPLOYMENTS.created(given.formatted("0", "0")));
    assertEquals("spec.strategy.rollingUpdate.maxUnavailable: Invalid value: \"101%\": must not be greater than 100%",
        DEPLOYMENTS.created(given.formatted("1", "101%")));
    assertEquals("", DEPLOYMENTS.created(given.formatted("200%", "0%")));
  }
}
