package dev.keelson.orchestrator.controller.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtectionFinalizerTest {
  @ParameterizedTest
  @CsvSource({
      "false, '', false, '[kubernetes.io/pvc-protection]'",
      "false, kubernetes.io/pvc-protection, false, same",
      "true, kubernetes.io/pvc-protection, true, same",
      "true, kubernetes.io/pvc-protection, false, '[]'",
      "true, other, false, same"})
  void a_claim_is_protected_until_it_is_deleted_and_nobody_uses_it(
      boolean deleting, String finalizer, boolean used, String finalizers) {
    var claim = Yaml.object("metadata: {name: c" + (deleting ? ", deletionTimestamp: '2026-01-01T00:00:00Z'" : "")
        + ", finalizers: [" + finalizer + "]}");
    assertEquals(finalizers, ProtectionFinalizer.CLAIMS.reconcile(PersistentVolumeClaim.of(claim), () -> used)
        .map(changed -> Metadata.finalizers(changed.json()).toString()).orElse("same"));
  }

  @Test
  void a_pod_uses_its_claims_while_it_runs_on_a_node() {
    var pod = Yaml.object("""
        metadata: {name: p}
        spec: {nodeName: n, volumes: [{name: v, persistentVolumeClaim: {claimName: c}}, {name: e, ephemeral: {}}]}
        status: {phase: Running}
        """);
    assertTrue(ClaimProtectionController.isUsed(claim("c", ""), List.of(Pod.of(pod))));
    assertTrue(ClaimProtectionController.isUsed(claim("p-e", ""), List.of(Pod.of(pod))));
    assertFalse(ClaimProtectionController.isUsed(claim("d", ""), List.of(Pod.of(pod))));
    pod.withObjectProperty("status").put("phase", "Failed");
    assertFalse(ClaimProtectionController.isUsed(claim("c", ""), List.of(Pod.of(pod))));
  }

  @ParameterizedTest
  @CsvSource({
      "local.keelson.dev, '', false",
      "csi.example.com, '', true",
      "'', 'deletionTimestamp: now, deletionGracePeriodSeconds: 30', true",
      "csi.example.com, 'deletionTimestamp: now, deletionGracePeriodSeconds: 0', false"})
  void a_pod_that_has_ended_uses_its_claims_until_they_are_unmounted(String provisioner, String deleted, boolean used) {
    var pod = Yaml.object("""
        metadata: {%s}
        spec: {nodeName: n, volumes: [{name: v, persistentVolumeClaim: {claimName: c}}]}
        status: {phase: Failed}
        """.formatted(deleted));
    assertEquals(used, ClaimProtectionController.isUsed(claim("c", provisioner), List.of(Pod.of(pod))));
  }

  private static PersistentVolumeClaim claim(String name, String provisioner) {
    return PersistentVolumeClaim.of(Yaml.object(
        "metadata: {name: %s, annotations: {volume.kubernetes.io/storage-provisioner: '%s'}}"
        .formatted(name, provisioner)));
  }
}
