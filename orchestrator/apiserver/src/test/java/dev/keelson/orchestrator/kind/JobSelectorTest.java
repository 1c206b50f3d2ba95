package dev.keelson.orchestrator.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.batch.v1.Job;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobSelectorTest {
  private static ObjectNode generated(String name) {
    var job = Yaml.object("{metadata: {uid: u, name: '" + name + "'},"
        + " spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}");
    JobSelector.generate(Job.of(job));
    return job;
  }

  @Test
  void a_job_without_labels_gets_the_generated_ones() {
    assertEquals("a", generated("a").at("/metadata/labels/job-name").asText());
  }

  @Test
  void a_name_that_is_no_label_value_is_an_error_of_the_labels_of_the_template_only() {
    for (var name : List.of("a".repeat(64), "a b")) {
      var job = generated(name);
      assertFalse(job.path("metadata").has("labels"), name);
      var errors = RuleErrors.namespaced("batch", "Job").created(job.toString());
      assertTrue(errors.contains("spec.template.labels: Invalid value"), errors);
    }
  }
}
