package dev.keelson.orchestrator.controller.binding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of claims and volumes, row by row. */
final class BindingPlanTest {
  private static PersistentVolume volume(String name, int size, String spec) {
    return PersistentVolume.of(Yaml.object("""
        metadata: {name: %s, labels: {disk: %s}}
        spec: {capacity: {storage: %dGi}, accessModes: [ReadWriteOnce, ReadOnlyMany], storageClassName: slow%s}
        status: {phase: Available}
        """.formatted(name, name, size, spec.isEmpty() ? "" : ", " + spec)));
  }

  private static final List<PersistentVolume> VOLUMES = List.of(
      volume("large", 9, ""), volume("fits", 5, ""), volume("small", 1, ""),
      volume("other-class", 5, "storageClassName: fast"), volume("raw", 5, "volumeMode: Block"),
      volume("mine", 20, "claimRef: {namespace: default, name: promised}"),
      volume("taken", 5, "claimRef: {namespace: default, name: somebody, uid: u2}"));

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "3Gi | storageClassName: slow                              | Bind fits",
      "6Gi | storageClassName: slow                              | Bind large",
      "1Gi | storageClassName: slow                              | Bind small",
      "3Gi | storageClassName: slow, volumeMode: Block           | Bind raw",
      "3Gi | 'storageClassName: slow, selector: {matchLabels: {disk: large}}' | Bind large",
      "30Gi | storageClassName: slow                             | Provision example.com/disk",
      "3Gi | 'storageClassName: slow, accessModes: [ReadWriteMany]' | Provision example.com/disk",
      "3Gi | storageClassName: none                              | Report ProvisioningFailed",
      "30Gi | storageClassName: ''                               | Report FailedBinding",
      "3Gi | storageClassName: slow, volumeName: large           | Bind large",
      "3Gi | storageClassName: slow, volumeName: small           | Report VolumeMismatch",
      "3Gi | storageClassName: slow, volumeName: taken           | Report FailedBinding",
      "3Gi | storageClassName: slow, volumeName: nowhere         | Wait"})
  void a_claim_gets_the_smallest_volume_that_suits_it(String size, String spec, String step) {
    assertEquals(step, text(claim("c", "", size, spec)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "volumeName: fits    | Bind fits",
      "volumeName: taken   | Lose ClaimMisbound",
      "volumeName: nowhere | Lose ClaimLost",
      "volumeName: ''      | Lose ClaimLost"})
  void a_claim_that_was_bound_keeps_its_volume_or_is_lost(String spec, String step) {
    assertEquals(step, text(claim("c", "pv.kubernetes.io/bind-completed: 'yes'", "3Gi", spec)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "promised |                                          | Bind mine",
      "c        |                                          | Report WaitForFirstConsumer",
      "c        | volume.kubernetes.io/selected-node: n1   | Provision example.com/disk"})
  void some_wait_for_their_pod(String name, String annotation, String step) {
    var claim = claim(name, annotation == null ? "" : annotation, "3Gi", "storageClassName: slow");
    assertEquals(step, text(ClaimPlan.of(claim, VOLUMES, storageClass("WaitForFirstConsumer"))));
  }

  private static PersistentVolumeClaim claim(String name, String annotation, String size, String spec) {
    return PersistentVolumeClaim.of(Yaml.object("""
        metadata: {name: %s, namespace: default, uid: u1, annotations: {%s}}
        spec: {resources: {requests: {storage: %s}}, accessModes: [ReadWriteOnce], %s}
        """.formatted(name, annotation, size, spec)));
  }

  private static Optional<StorageClass> storageClass(String mode) {
    return Optional.of(Yaml.object("{metadata: {name: slow}, provisioner: example.com/disk, volumeBindingMode: %s}"
        .formatted(mode))).map(StorageClass::of);
  }

  private static String text(PersistentVolumeClaim claim) {
    return text(ClaimPlan.of(claim, VOLUMES,
        VolumeClaims.storageClass(claim).equals("slow") ? storageClass("Immediate") : Optional.empty()));
  }

  private static String text(ClaimStep step) {
    return switch (step) {
      case ClaimStep.Wait _ -> "Wait";
      case ClaimStep.Report(var _, var reason, var _) -> "Report " + reason;
      case ClaimStep.Bind(var volume) -> "Bind " + volume.name();
      case ClaimStep.Provision(var provisioner) -> "Provision " + provisioner;
      case ClaimStep.MarkLost(var reason, var _) -> "Lose " + reason;
    };
  }

  /** {@code claim}: uid and volume of the claim that there is, or nothing. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "                             | Retain |     |     | Phase[phase=Available]",
      "name: c                      | Retain |     | u1 - | Phase[phase=Available]",
      "'name: c, uid: u1'           | Retain |     | u1 v | Phase[phase=Bound]",
      "'name: c, uid: u1'           | Retain |     | u1 - | AwaitClaim[]",
      "'name: c, uid: u1'           | Retain |     | u1 w | Unbind[]",
      "'name: c, uid: u1'           | Delete | yes | u1 w | Phase[phase=Released]",
      "'name: c, uid: u1'           | Retain |     | u2 - | Phase[phase=Released]",
      "'name: c, uid: u1'           | Retain |     |      | Phase[phase=Released]",
      "'name: c, uid: u1'           | Delete | yes |      | Phase[phase=Released]",
      "'name: c, uid: u1'           | Delete |     |      | Fail VolumeFailedDelete",
      "'name: c, uid: u1'           | Recycle |    |      | Fail VolumeFailedRecycle"})
  void a_volume_follows_its_claim(String reference, String policy, String provisioned, String claim, String step) {
    var volume = Yaml.object("""
        metadata: {name: v, annotations: {%s}}
        spec: {persistentVolumeReclaimPolicy: %s %s}
        """.formatted(provisioned == null ? "" : "pv.kubernetes.io/provisioned-by: x", policy,
            reference == null ? "" : ", claimRef: {" + reference + "}"));
    var named = Optional.ofNullable(claim).map(text -> text.split(" ", -1)).map(words -> Yaml.object(
        "{metadata: {name: c, uid: %s}, spec: {volumeName: '%s'}}".formatted(
            words[0], words[1].equals("-") ? "" : words[1])));
    var actual = VolumePlan.of(PersistentVolume.of(volume), named.map(PersistentVolumeClaim::of));
    assertEquals(step, actual instanceof VolumeStep.Fail(var reason, var _) ? "Fail " + reason : actual.toString());
  }

  @Test
  void a_csi_volume_that_a_user_created_is_left_to_its_driver_for_deletion() {
    var volume = Yaml.object("""
        spec: {persistentVolumeReclaimPolicy: Delete, claimRef: {name: c, uid: u1}, csi: {driver: example.com}}""");
    assertEquals(new VolumeStep.Phase(PersistentVolumePhase.RELEASED),
        VolumePlan.of(PersistentVolume.of(volume), Optional.empty()));
  }
}
