package dev.keelson.orchestrator.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.RepositoryHealth;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VolumeFindingsTest {
  private static final ServerView VIEW =
      new ServerView("", Yaml.object("members: [{report: {backup: {volumesRepository: /scheduled}}}]"));

  private static PersistentVolume volume(String name, String provisioner, String phase) {
    return PersistentVolume.of(Yaml.object("""
        metadata: {name: %s, annotations: {pv.kubernetes.io/provisioned-by: %s}}
        spec:
          claimRef: {namespace: ns, name: %s}
          nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{values: [n1]}]}]}}
        status: {phase: %s}
        """.formatted(name, provisioner, name, phase)));
  }

  private static BackupRecord backups(String volume, String... times) {
    return new BackupRecord(volume, "ns", volume, "local", List.of(), false, Map.of(),
        Stream.of(times).map(time -> new BackupCopy("s", time, "/b", "s1", "n1", 1, false)).toList());
  }

  @Test
  void a_replicated_volume_with_one_current_copy_degrades_the_cluster() {
    var endpoint = new Replica.Endpoint("a".repeat(88), "10.0.0.1", Replica.Endpoint.PORT_MIN);
    var replicas = Replicas.blank("n1", "n2", 100).with(Replica.requested("n1").with(endpoint, 100))
        .with(Replica.requested("n2").with(endpoint, 100).with(new Replica.Status(true, 60, ""))).redundant();
    var report = new Report(Instant.EPOCH);
    VolumeFindings.add(report, VIEW, List.of(replicas.annotate(volume("a", "x", "Bound"))), List.of());
    assertEquals(Optional.of("0 of 1 have a backup\n  ns/a: no backup, n1 Primary, n2 Current"),
        new VolumeFindings().summary(report.document()));
    assertEquals(Health.HEALTHY, report.health());

    var degraded = replicas.alone("n1", Instant.EPOCH).annotate(volume("a", "x", "Bound"));
    VolumeFindings.add(report, VIEW, List.of(degraded), List.of());
    assertEquals(List.of(new Report.Coded("VolumeNotRedundant", List.of("n2"),
        "Claim ns/a does not have two current copies (n1 Primary, n2 Syncing 40%).")), report.coded());
    assertEquals(Health.DEGRADED, report.health());
  }

  @Test
  void a_new_replicated_volume_degrades_the_cluster_only_if_its_copies_do_not_meet() {
    var volume = Replicas.blank("n1", "n2", 100).annotate(volume("a", "x", "Bound"));
    volume.editMetadata().setCreationTimestamp(Instant.EPOCH);
    var early = new Report(Instant.EPOCH.plusSeconds(119));
    VolumeFindings.add(early, VIEW, List.of(volume), List.of());
    assertEquals(Health.HEALTHY, early.health());

    var late = new Report(Instant.EPOCH.plusSeconds(120));
    VolumeFindings.add(late, VIEW, List.of(volume), List.of());
    assertEquals(Health.DEGRADED, late.health());
  }

  @Test
  void volumes_without_a_backup_come_first_and_then_the_oldest() {
    var report = new Report(Instant.parse("2027-01-01T12:00:00Z"));
    assertEquals(Optional.empty(), new VolumeFindings().summary(report.document()));
    var local = VolumeAnnotations.LOCAL_PROVISIONER;
    VolumeFindings.add(report, VIEW, List.of(volume("a", local, "Bound"), volume("b", local, "Bound"),
            volume("c", local, "Bound"), volume("d", local, "Released"), volume("e", "example.com", "Bound")),
        List.of(backups("a", "2027-01-01T11:59:55Z", "2027-01-01T01:00:00Z"), backups("b", "2027-01-01T09:00:00Z")));
    assertEquals(Optional.of("""
        2 of 3 have a backup
          ns/c: no backup
          ns/b: backed up 3 h ago
          ns/a: backed up 5 s ago"""), new VolumeFindings().summary(report.document()));
    assertEquals(Health.HEALTHY, report.health());
  }

  @Test
  void a_lost_snapshot_is_a_problem_while_its_claim_exists() {
    var lost = backups("a", "2027-01-01T00:00:00Z")
        .withAudit("/b", _ -> new RepositoryHealth(List.of("s"), "it is missing", "", 0));
    Map.of("Bound", Health.DEGRADED, "Released", Health.HEALTHY).forEach((phase, health) -> {
      var report = new Report(Instant.EPOCH);
      VolumeFindings.add(report, VIEW, List.of(volume("a", VolumeAnnotations.LOCAL_PROVISIONER, phase)),
          List.of(lost));
      assertEquals(health, report.health());
      assertEquals(Optional.empty(), VolumeFindings.newest(lost));
      assertTrue(report.document().toString().contains("claim ns/a is lost: it is missing"));
    });
  }

  @Test
  void a_check_without_a_result_is_a_problem_except_during_an_upgrade() {
    Map.of(false, Health.DEGRADED, true, Health.HEALTHY).forEach((isOutdated, health) -> {
      var report = new Report(Instant.EPOCH);
      VolumeFindings.add(report, VIEW, List.of(volume("a", VolumeAnnotations.LOCAL_PROVISIONER, "Bound")),
          List.of(backups("a", "2027-01-01T00:00:00Z").withAudit("/b", audit -> audit.notChecked("why", isOutdated))));
      assertEquals(!isOutdated, report.document().toString().contains("--backup-volumes-repository=/b"));
      assertEquals(health, report.health());
      assertEquals(isOutdated, new VolumeFindings().summary(report.document()).orElse("").endsWith("stay: why."));
    });
  }

  @Test
  void a_check_without_a_result_only_warns_for_a_deleted_claim() {
    var report = new Report(Instant.EPOCH);
    VolumeFindings.add(report, VIEW, List.of(),
        List.of(backups("a", "2027-01-01T00:00:00Z").withAudit("/b", audit -> audit.notChecked("why", false))));
    assertEquals(Health.HEALTHY, report.health());
    assertTrue(new VolumeFindings().summary(report.document()).orElseThrow().endsWith("stay: why."));
  }

  @ParameterizedTest
  @CsvSource({"/scheduled, /new, DEGRADED", "/old, /old, DEGRADED", "/old, /new, HEALTHY"})
  void a_repository_that_another_has_replaced_only_warns(String base, String newest, Health health) {
    var record = backups("a").withCopies(Stream.of(newest, base)
        .map(place -> new BackupCopy(place, "2027-01-01T00:00:00Z", place, "s1", "n1", 1, false)).toList());
    for (var audit
        : List.of(new RepositoryHealth(List.of(base), "why", "", 0), RepositoryHealth.NONE.notChecked("why", false))) {
      var report = new Report(Instant.EPOCH);
      VolumeFindings.add(report, VIEW, List.of(volume("a", VolumeAnnotations.LOCAL_PROVISIONER, "Bound")),
          List.of(record.withAudit(base, _ -> audit)));
      assertEquals(health, report.health());
      var text = report.list(health == Health.HEALTHY ? "volumeWarnings" : "problems").toString();
      assertTrue(text.contains(health == Health.HEALTHY ? "why." : "--backup-volumes-repository=" + base), text);
    }
  }
}
