package dev.keelson.orchestrator.controller.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ProgressTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

  private static final Deployment DEPLOYMENT = Deployment.of(Yaml.object("""
      metadata: {name: web}
      spec: {replicas: 3, progressDeadlineSeconds: 600}
      status:
        updatedReplicas: 1
        conditions:
          - {type: Progressing, status: 'True', reason: ReplicaSetUpdated, lastUpdateTime: '2026-01-01T11:00:00Z'}
      """));

  private static String reason(Duration watched) {
    var status = DEPLOYMENT.status().copy();
    Progress.updateCondition(Rollout.of(DEPLOYMENT, List.of()), status.copy(), status, NOW.minus(watched), NOW);
    return DeploymentConditions.reason(status, DeploymentConditions.PROGRESSING);
  }

  @Test
  void a_rollout_that_does_not_move_misses_its_deadline() {
    assertEquals("ProgressDeadlineExceeded", reason(Duration.ofSeconds(601)));
  }

  /** While no controller ran nothing could move; whoever waits for the rollout must not be told that it has failed. */
  @Test
  void an_outage_of_the_controllers_does_not_count() {
    assertEquals("ReplicaSetUpdated", reason(Duration.ofSeconds(1)));
    var status = DEPLOYMENT.status();
    assertEquals(Optional.of(Duration.ofMinutes(10)),
        Progress.untilDeadline(DEPLOYMENT, status, NOW.minusSeconds(1), NOW));
  }
}
