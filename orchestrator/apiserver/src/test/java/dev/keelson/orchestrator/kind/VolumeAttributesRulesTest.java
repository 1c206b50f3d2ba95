package dev.keelson.orchestrator.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.storage.v1.CSIDriver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeAttributesRulesTest {
  private static final RuleErrors CLASSES = RuleErrors.cluster("storage.k8s.io", "VolumeAttributesClass");
  private static final RuleErrors CLAIMS = RuleErrors.namespaced("", "PersistentVolumeClaim");

  private static String claim(String attributes, String status) {
    return "{metadata: {resourceVersion: '1'}, spec: {accessModes: [ReadWriteOnce],"
        + " resources: {requests: {storage: 1Mi}}" + (attributes.isEmpty() ? "" : ", volumeAttributesClassName: ")
        + attributes + "}, status: {" + status + "}}";
  }

  @Test
  void a_class_has_a_driver_and_parameters_that_never_change() {
    assertEquals("driverName: Required value\nparameters: Required value: must contain at least one key/value pair",
        CLASSES.created("{}"));
    var object = "{metadata: {resourceVersion: '1'}, driverName: a.b, parameters: {iops: low}}";
    assertEquals("", CLASSES.created(object));
    assertEquals("parameters: Forbidden: updates to parameters are forbidden.",
        CLASSES.updated(object, object.replace("low", "high")));
  }

  @Test
  void only_a_bound_claim_changes_its_class_and_an_applied_one_cannot_be_removed() {
    var applied = "phase: Bound, currentVolumeAttributesClassName: a";
    assertEquals("", CLAIMS.updated(claim("a", applied), claim("b", applied)));
    assertEquals("", CLAIMS.updated(claim("a", "phase: Bound"), claim("", "phase: Bound")));
    assertEquals("spec.volumeAttributesClassName: Forbidden: update to nil is forbidden when"
        + " status.currentVolumeAttributesClassName is not nil",
        CLAIMS.updated(claim("a", applied), claim("", applied)));
    assertTrue(CLAIMS.updated(claim("a", "phase: Pending"), claim("b", "phase: Pending"))
        .contains("spec is immutable"));
  }

  @Test
  void a_bound_claim_may_change_its_size_but_not_remove_its_requests() {
    var bound = claim("", "phase: Bound");
    assertEquals("", CLAIMS.updated(bound, bound.replace("1Mi", "2Mi")));
    var typed = "{apiVersion: v1, kind: PersistentVolumeClaim, " + bound.substring(1);
    var errors = CLAIMS.updated(typed, typed.replace("requests: {storage: 1Mi}", ""));
    assertTrue(errors.contains("spec: Forbidden: spec is immutable"), errors);
  }

  @Test
  void only_a_csi_volume_has_a_class() {
    assertEquals("spec.csi: Required value: has to be specified when using volumeAttributesClassName",
        RuleErrors.cluster("", "PersistentVolume").created("{spec: {volumeAttributesClassName: a,"
            + " accessModes: [ReadWriteOnce], capacity: {storage: 1Mi}, hostPath: {path: /a}}}"));
  }

  @ParameterizedTest
  @CsvSource({"V1_32, 3", "V1_34, 0", "V1_36, 2"})
  void a_driver_keeps_the_fields_of_its_release(Release release, int kept) {
    var driver = Yaml.object("{spec: {nodeAllocatableUpdatePeriodSeconds: 10, serviceAccountTokenInSecrets: true,"
        + " preventPodSchedulingIfMissing: true}}");
    DisabledFields.dropFromDriver(CSIDriver.of(driver), CSIDriver.ABSENT, release);
    assertEquals(kept, driver.path("spec").size());
  }
}
