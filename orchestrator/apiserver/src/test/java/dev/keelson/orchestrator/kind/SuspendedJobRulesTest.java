package dev.keelson.orchestrator.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.release.Release;
import org.junit.jupiter.api.Test;

class SuspendedJobRulesTest {
  private static final String JOB = """
      metadata: {resourceVersion: '1'}
      spec:
        suspend: SUSPEND
        selector: {matchLabels: {a: b}}
        template:
          metadata: {labels: {a: b}}
          spec:
            restartPolicy: Never
            nodeSelector: {pool: small}
            containers: [{name: c, image: first, resources: {requests: {cpu: 100m}}}]
      status: {STATUS}
      """;
  private static final String STARTED = "startTime: '2026-01-01T00:00:00Z'";
  private static final String STOPPED = STARTED + ", conditions: [{type: Suspended, status: 'True'}]";

  private static boolean allows(Release release, boolean suspended, String status, String before, String after) {
    var job = JOB.replace("SUSPEND", String.valueOf(suspended)).replace("STATUS", status);
    return RuleErrors.namespaced("batch", "Job").in(release).updated(job, job.replace(before, after)).isEmpty();
  }

  @Test
  void resources_may_change_while_a_job_is_suspended_and_has_no_pods() {
    assertTrue(allows(Release.V1_36, true, "", "100m", "200m"));
    assertTrue(allows(Release.V1_36, true, STOPPED, "100m", "200m"));
    assertFalse(allows(Release.V1_36, true, STOPPED + ", active: 1", "100m", "200m"));
    assertFalse(allows(Release.V1_36, true, STARTED, "100m", "200m"));
    assertFalse(allows(Release.V1_36, false, "", "100m", "200m"));
    assertFalse(allows(Release.V1_36, true, "", "first", "second"));
    assertFalse(allows(Release.V1_35, true, "", "100m", "200m"));
  }

  @Test
  void a_generated_label_cannot_be_removed_from_the_template() {
    var job = """
        metadata: {name: j, uid: u}
        spec:
          suspend: true
          selector: {matchLabels: {controller-uid: u}}
          template:
            metadata:
              labels: {job-name: j, controller-uid: u, batch.kubernetes.io/job-name: j,
                batch.kubernetes.io/controller-uid: u}
            spec: {restartPolicy: Never, containers: [{name: c, image: i}]}
        """;
    var without = job.replace("{job-name: j, ", "{");
    var jobs = RuleErrors.namespaced("batch", "Job");
    assertEquals("spec.template.metadata.labels[job-name]: Required value: must be 'j'", jobs.updated(job, without));
    assertEquals("", jobs.updated(without, without.replace("suspend: true", "suspend: false")));
    assertEquals("", jobs.in(Release.V1_32).updated(job, without));
  }

  @Test
  void scheduling_fields_may_change_again_after_a_job_has_run() {
    assertTrue(allows(Release.V1_36, true, STOPPED, "small", "large"));
    assertFalse(allows(Release.V1_35, true, STOPPED, "small", "large"));
  }
}
