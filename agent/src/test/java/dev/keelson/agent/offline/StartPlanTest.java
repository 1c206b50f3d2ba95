package dev.keelson.agent.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StartPlanTest {
  private static final Map<String, String> VOLUMES = Map.of(
      "local", "local: {path: /data}, nodeAffinity: {required: {}}",
      "anywhere", "hostPath: {path: /data}",
      "p-v", "csi: {driver: disks}, nodeAffinity: {required: {}}");

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      spec: {restartPolicy: Always} |
      metadata: {ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: o}]} |
      metadata: {ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: o}]} |
      metadata: {ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: o}]} | owned by StatefulSet o
      metadata: {ownerReferences: [{apiVersion: batch/v1, kind: Job, name: o}]} | owned by Job o
      metadata: {ownerReferences: [{apiVersion: db.example/v1, kind: ReplicaSet, name: o}]} | owned by ReplicaSet o
      metadata: {annotations: {keelson.dev/fencing: "true"}} | fenced
      metadata: {deletionTimestamp: "2026-01-01T00:00:00Z"} | terminating
      status: {conditions: [{type: DisruptionTarget, status: "True"}]} | terminating
      spec: {restartPolicy: OnFailure} | runs to completion
      spec: {resourceClaims: [{name: gpu}]} | has resource claims
      spec: {volumes: [{name: v, emptyDir: {}}, {name: w, secret: {secretName: s}}]} |
      spec: {volumes: [{name: v, nfs: {server: s}}]} | volume v may be used elsewhere
      spec: {volumes: [{name: v, csi: {driver: d}}]} | volume v may be used elsewhere
      spec: {volumes: [{name: v, ephemeral: {}}]} | claim p-v may be used elsewhere
      spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: local}}]} |
      spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: anywhere}}]} | claim anywhere may be used elsewhere
      spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: unknown}}]} | claim unknown may be used elsewhere
      """)
  void only_pods_that_may_run_twice_start(String part, @Nullable String reason) {
    var pod = pod(part);
    assertEquals(reason == null ? new StartPlan(Set.of("u"), Map.of())
        : new StartPlan(Set.of(), Map.of(ObjectKey.of(pod), reason)), plan(pod));
  }

  @Test
  void finished_static_and_unadmitted_pods_do_not_start() {
    assertEquals(StartPlan.NONE, plan(pod("status: {phase: Failed}")));
    assertEquals(StartPlan.NONE, plan(pod("metadata: {annotations: {kubernetes.io/config.mirror: x}}")));
    assertEquals("started 0 of 1 pods from the saved state; withheld default/p (not admitted yet)",
        plan(pod("spec: {}").removeStatus()).summary());
  }

  private static Pod pod(String part) {
    var pod = Pod.of(Yaml.object(part));
    pod.editMetadata().setNamespace("default").setName("p").setUid("u");
    pod.editStatus().setStartTime(Instant.parse("2026-01-01T00:00:00Z"));
    return pod;
  }

  private static StartPlan plan(Pod pod) {
    return StartPlan.of(List.of(pod), claim -> Optional.ofNullable(VOLUMES.get(claim.name()))
        .map(spec -> PersistentVolume.of(Yaml.object("spec: {" + spec + "}"))));
  }
}
