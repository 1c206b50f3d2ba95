package dev.keelson.setup.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.restore.volume.ClaimRestorer;
import dev.keelson.orchestrator.operations.restore.volume.MissingVolumes;
import dev.keelson.orchestrator.operations.restore.volume.RestoredBackup;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.NodeCopy;
import dev.keelson.orchestrator.volume.data.RepositoryHealth;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.setup.status.Target;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;

final class VolumesCommandTest {
  private final FakeVolumes api = new FakeVolumes();
  private final StringWriter out = new StringWriter();
  private Instant now = Instant.EPOCH;

  @Command(name = "volumes")
  private final class OnFake extends VolumesCommand {
    @Override
    protected Optional<Target.Kubeconfigs> localCluster() {
      return Optional.empty();
    }

    @Override
    void connect(Work work) throws IOException, InterruptedException {
      assertTrue(namesCluster());
      work.run(api.client);
    }
  }

  VolumesCommandTest() {
    api.node("n1", true, "db");
    api.claim("db", "n1");
    api.backUp("db", 1);
    api.backUp("db", 3);
  }

  private int run(String words) {
    var writer = new PrintWriter(out);
    return new CommandLine(new OnFake()).setOut(writer).setErr(writer)
        .execute((words + " --kubeconfig=fake").strip().split(" ", -1));
  }

  private void assertPrinted(String text) {
    assertTrue(out.toString().contains(text), out::toString);
  }

  @Test
  void the_list_has_each_volume_and_the_deleted_claims_with_backups() {
    api.node("n2", false);
    api.claim("far", "n2");
    api.claim("lost", "n1");
    api.backUp("old", 2);
    run("");
    assertEquals("""
        CLAIM      NODE  SIZE     USED     LAST-BACKUP           STATE
        shop/db    n1    1.0 GiB  2.0 KiB  2027-01-03T00:00:00Z  Ready
        shop/far   n2    1.0 GiB  -        none                  Unreachable
        shop/lost  n1    1.0 GiB  -        none                  Missing
        shop/old   -     1.0 GiB  -        2027-01-02T00:00:00Z  Deleted

        Nodes that did not respond may have more copies: n2
        """, out.toString());
    run("-o json");
    assertPrinted("\"usedBytes\" : 2048");
    assertPrinted("\"setAside\" : [");
  }

  @Test
  void plain_restic_gets_the_repository_and_the_password() {
    new Catalog(api.client).updateAudit("pv-db", "/mnt", _ -> new RepositoryHealth(List.of("db1"), "", "", 0));
    run("backups shop/db");
    assertPrinted("USED     STATE\n2027-01-03T00:00:00Z  db3       n1    /mnt/pv-db  current  3.0 KiB  Saved\n");
    assertPrinted("1.0 KiB  Lost\n");
    run("password shop/db");
    assertPrinted("\n" + new Catalog(api.client).password("pv-db") + "\n");
  }

  @Test
  void a_restore_ignores_backups_after_its_time() {
    run("restore shop/db --time=2027-01-03T00:30:00+01:00");
    assertPrinted("Restored shop/db on n1 from the backup of 2027-01-01T00:00:00Z");
  }

  @Test
  void a_move_reports_its_target() {
    api.node("n2", true);
    run("move shop/db n2");
    assertPrinted("Moved shop/db to n2");
  }

  @ParameterizedTest
  @CsvSource({"restore, give a claim", "restore --missing --node=n1, cannot be combined", "restore db, no backup",
      "restore shop/db --time=monday, is not a time", "restore shop/db --time=2026-01-01T00:00:00Z, are newer",
      "restore shop/db --to=db, already exists", "move a/b/c n1, not the name of a claim", "-o yaml, text or json",
      "move shop/db ../x, not the name of a node", "-o json backups shop/db, only for the list",
      "cancel shop/db, is not being moved", "restore shop/db --snapshot=db, more than one snapshot",
      "restore shop/db --snapshot=x, no snapshot", "restore shop/db --from-copy=n2, no node reports a copy",
      "restore shop/db --from-copy=n1, upgrade its agent", "restore shop/db --from-copy=n1 --to=x, cannot be combined",
      "restore shop/db --to=gone/new, kubectl create namespace gone"})
  void a_mistake_starts_nothing(String words, String error) {
    assertNotEquals(0, run(words));
    assertPrinted(error);
    assertEquals(List.of(), api.transfers);
  }

  private void restoreMissing(boolean allowsOlder) throws InterruptedException {
    new MissingVolumes(new ClaimRestorer(api.client, new S3Flags(), Optional.empty(), allowsOlder, out::write), () -> {
      now = now.plusSeconds(60);
      return now;
    }).restore();
  }

  private List<Transfer.Work> work() {
    return api.transfers.stream().map(Transfer::work).toList();
  }

  private static Transfer.Restore restore(String volume, String... snapshots) {
    return new Transfer.Restore(volume, List.of(snapshots));
  }

  @Test
  void only_data_that_no_running_node_can_have_is_restored_as_missing() {
    api.node("n2", false);
    api.node("n3", true);
    api.silence("n3");
    Map.of("down", "n2", "busy", "n3", "removed", "n4", "wiped", "n1").forEach((claim, node) -> {
      api.claim(claim, node);
      api.backUp(claim, 1);
    });
    api.claim("unsaved", "n2");
    assertThrows(UserError.class, () -> restoreMissing(false));
    assertPrinted("Failed to restore shop/wiped: node n3 is Ready");
    assertEquals(List.of(), api.transfers);
    assertThrows(UserError.class, () -> restoreMissing(true));
    assertEquals(List.of("pv-down", "pv-removed", "pv-wiped"), api.transfers.stream().map(Transfer::origin).toList());
    assertPrinted("shop/down: newer data may be on nodes that do not respond (n2, n3)");
    assertPrinted("Failed to restore shop/busy: node n3 is Ready");
    assertPrinted("Kept the data of shop/db on n1");
    assertPrinted("shop/unsaved has no backup");
  }

  @Test
  @Timeout(60)
  void pods_that_are_slow_to_stop_do_not_delay_the_next_restore() throws Exception {
    api.node("n1", true);
    api.claim("web", "n1");
    api.backUp("web", 1);
    api.slowClaim = "db";
    restoreMissing(false);
    assertPrinted("Restored shop/db on n1 from the backup of 2027-01-03T00:00:00ZRestored shop/web");
  }

  @Test
  void the_claims_of_a_pod_are_restored_on_one_node() throws Exception {
    api.node("n1", true); // has written the backups, and would get the second claim
    api.node("n2", true);
    api.claim("db", "n2");
    api.claim("log", "gone");
    api.backUp("log", 1);
    api.pod("db", "log");
    restoreMissing(false);
    assertEquals(List.of("n2", "n2"), api.transfers.stream().map(Transfer::target).toList());
  }

  @ParameterizedTest
  @CsvSource({"LIVE, /v/pv-db, n2, ''", "SET_ASIDE, /v/.replaced/pv-db.t, n2:/v/.replaced/pv-db.t, pv-db.t",
      "SEALED, /v/.held/pv-db.t, n2:/v/.held/pv-db.t, pv-db.t"})
  void a_copy_on_another_node_stops_a_restore_and_can_be_used(NodeCopy.Role role, String path, String location,
      String name) {
    api.node("n1", true);
    api.node("n2", true);
    api.report("n2", Map.of(), new NodeCopy("pv-db", role, path, 4096));
    assertThrows(UserError.class, () -> restoreMissing(false));
    assertPrinted("shop/db: node n2 has a copy in " + path + " (4.0 KiB)");
    assertPrinted("keelson volumes restore shop/db --from-copy=" + location + "\"");
    assertNotEquals(0, run("restore shop/db"));
    assertNotEquals(0, run("restore shop/db --from-copy=" + location));
    assertPrinted("the release on n1 cannot switch");
    api.report("n1", Map.of());
    assertEquals(0, run("restore shop/db --from-copy=" + location));
    assertEquals(List.of(new Transfer.Adopt(name)), work());
    assertPrinted("Restored shop/db on n2 from the copy on that node");
  }

  @Test
  void a_claim_is_not_switched_to_the_copy_that_it_uses() {
    api.node("n1", true);
    api.report("n1", Map.of(), new NodeCopy("pv-db", NodeCopy.Role.LIVE, "/v/pv-db", 9));
    assertNotEquals(0, run("restore shop/db --from-copy=n1"));
    assertPrinted("shop/db already uses the copy in /v/pv-db on n1");
    assertEquals(List.of(), api.transfers);
  }

  @Test
  void a_second_live_copy_is_not_passed_over() throws Exception {
    api.node("n2", true, "db");
    assertThrows(UserError.class, () -> restoreMissing(false));
    restoreMissing(true);
    assertPrinted("Kept the data of shop/db on n1");
  }

  @Test
  void a_node_that_got_the_data_and_is_unknown_stops_a_restore() throws Exception {
    api.report("n1", Map.of("pv-db", "n9"));
    assertThrows(UserError.class, () -> restoreMissing(false));
    assertPrinted("shop/db: its data was moved to node n9");
    assertEquals(List.of(), work());
    restoreMissing(true);
    assertEquals(List.of(restore("pv-db", "db3", "db1")), work());
  }

  @Test
  void data_that_a_restore_has_replaced_does_not_stop_the_next() throws Exception {
    run("restore shop/db");
    api.report("n1", Map.of(), NodeCopy.setAside("/v/.replaced/pv-db." + api.transfers.getFirst().id(), 1));
    restoreMissing(false);
    assertEquals(List.of(restore("pv-db", "db3"), restore("pv-db", "db3")), work());
  }

  @Test
  void the_list_has_the_copies_that_no_pod_uses() {
    api.node("n2", true);
    api.report("n2", Map.of(), new NodeCopy("pv-db", NodeCopy.Role.LIVE, "/v/pv-db", 4096),
        NodeCopy.setAside("/v/.replaced/pv-db.t", 1 << 20), new NodeCopy("pv-x", NodeCopy.Role.LIVE, "/v/pv-x", -1));
    run("");
    assertPrinted("""
        Other copies:
        CLAIM    NODE  USED     STATE     PATH
        -        n2    -        Unused    /v/pv-x
        shop/db  n2    4.0 KiB  Unused    /v/pv-db
        shop/db  n2    1.0 MiB  SetAside  /v/.replaced/pv-db.t

        Set aside on n2: /v/.replaced/pv-db.t
        """);
  }

  @Test
  void a_reused_name_needs_a_choice_until_the_chosen_data_is_backed_up() {
    api.backUpEarlier("db", 2);
    assertNotEquals(0, run("restore shop/db"));
    assertPrinted("--time=2027-01-02T00:00:00Z for the backup of a deleted claim");
    run("restore shop/db --time=2027-01-02T00:00:00Z");
    api.node("n1", true);
    assertThrows(UserError.class, () -> restoreMissing(false));
    api.backUp(api.client.get(PersistentVolume.TYPE, ObjectKey.of("pv-db")), "db4", 4);
    run("restore shop/db");
    assertEquals(List.of(restore("pv-earlier", "earlier2"), restore("pv-db", "db4")), work());
    run("password shop/db --snapshot=earlier");
    assertPrinted(new Catalog(api.client).password("pv-earlier"));
  }

  @Test
  void the_retained_data_of_a_deleted_claim_is_named() {
    api.delete("persistentvolumeclaims/db");
    assertNotEquals(0, run("restore shop/db"));
    assertPrinted("of the deleted claim's volume pv-db, which may be newer");
  }

  @Test
  void the_newest_backup_is_the_last_one_whatever_the_clock_said() {
    api.backUp("db", 2);
    run("restore shop/db");
    run("restore shop/db --time=2027-01-03T00:00:00Z");
    assertNotEquals(0, run("restore shop/db --time=2027-01-04T00:00:00Z"));
    assertPrinted("the recorded times do not tell");
    assertEquals(List.of(restore("pv-db", "db2"), restore("pv-db", "db3")), work());
  }

  @Test
  void a_failed_restore_offers_the_older_backup() {
    api.transfersFail = true;
    assertNotEquals(0, run("restore shop/db"));
    assertPrinted("if it is gone, --allow-older takes the newest that exists");
    assertNotEquals(0, run("restore shop/db --allow-older"));
    assertPrinted("--snapshot=db1 takes the one of");
  }

  /** The backup began at noon of that day, and was taken on the fifth. */
  private void restoreStore(String reason, int day) {
    api.node("n1", true);
    new RestoredBackup(api.client).record(manifest(reason, day));
  }

  private static Manifest manifest(String reason, int day) {
    return new Manifest("", "", "2027-01-05T00:00:00Z", 1, "", "", reason, "",
        Instant.parse("2027-01-0" + day + "T12:00:00Z").getEpochSecond(), Manifest.ownerId("me"));
  }

  private void backUpAsOther(String base) {
    new Catalog(api.client).add(api.client.get(PersistentVolume.TYPE, ObjectKey.of("pv-db")), Map.of(),
        new BackupCopy("db4", "2027-01-04T00:00:00Z", base, "other", "n1", 1 << 30, false));
  }

  @Test
  void a_restored_store_accepts_its_own_snapshot_below_that_of_another_server() throws Exception {
    backUpAsOther("/mnt");
    restoreStore("manual", 2);
    restoreMissing(false);
    assertEquals(List.of(restore("pv-db", "db4", "db3")), work());
  }

  @ParameterizedTest
  @CsvSource({"interim", "incomplete"})
  void a_volume_that_the_restored_backup_lacks_needs_consent_to_older_data(String reason) throws Exception {
    restoreStore(reason, 3);
    assertThrows(UserError.class, () -> restoreMissing(false));
    assertPrinted("is incomplete, and has only the earlier snapshot of 2027-01-03T00:00:00Z");
    restoreStore(reason, 2);
    restoreMissing(false);
    assertEquals(List.of(restore("pv-db", "db3")), work());
  }

  @Test
  void a_restored_store_accepts_no_snapshot_from_before_its_own() throws Exception {
    backUpAsOther("/mnt");
    api.backUp("db", 5);
    restoreStore("manual", 2);
    restoreMissing(false);
    assertEquals(List.of(restore("pv-db", "db5")), work());
  }

  @Test
  void a_restored_store_takes_its_own_snapshot_if_a_newer_one_is_in_another_repository() throws Exception {
    backUpAsOther("/other");
    restoreStore("manual", 2);
    restoreMissing(false);
    assertEquals(List.of(restore("pv-db", "db3")), work());
  }

  @Test
  void the_snapshot_of_another_server_does_not_complete_a_backup() {
    backUpAsOther("/mnt");
    restoreStore("incomplete", 3);
    assertThrows(UserError.class, () -> restoreMissing(false));
    assertEquals(List.of(), work());
  }

  @Test
  void an_incomplete_backup_of_an_earlier_release_is_restored_with_a_notice() throws Exception {
    api.node("n1", true);
    new RestoredBackup(api.client).record(new Manifest("", "", "2027-01-05T00:00:00Z", 1, "", "", "incomplete", "", 0,
        0));
    restoreMissing(false);
    assertPrinted("which volumes it lacks; this one's snapshot is of 2027-01-03T00:00:00Z");
    assertEquals(List.of(restore("pv-db", "db3")), work());
  }

  @Test
  void a_restore_knows_its_backup_although_the_cluster_refuses_to_note_it() {
    api.node("n1", true);
    api.refusesConfigMaps = true;
    var backup = manifest("incomplete", 3);
    ServerVolumes.recordBackup(api.client, backup, out::write);
    assertPrinted("Warning: failed to note the backup");
    var restoring = new ClaimRestorer(api.client, new S3Flags(), Optional.empty(), false, out::write);
    assertThrows(UserError.class, new MissingVolumes(restoring, () -> {
      now = now.plusSeconds(60);
      return now;
    }, Optional.of(backup))::restore);
    assertPrinted("is incomplete, and has only the earlier snapshot");
  }

  /** A pod on n1 uses db and log, and n2 is empty. */
  private void deployTwoClaims() {
    api.node("n1", true, "db", "log");
    api.node("n2", true);
    api.claim("log", "n1");
    api.backUp("log", 1);
    api.podOn("n1", 1, "db", "log");
  }

  @Test
  void a_restore_that_separates_no_claims_does_not_warn() {
    deployTwoClaims();
    run("restore shop/db --node=n2 --to=copy"); // the fake cannot finish the restore of a new claim
    assertEquals(List.of("n2"), api.transfers.stream().map(Transfer::target).toList());
    api.podOn("n1", 1, "db", "log");
    assertEquals(0, run("restore shop/db --node=n1"));
    assertFalse(out.toString().contains("Warning"), out::toString);
  }

  @ParameterizedTest
  @CsvSource({"down", "removed", "silent", "wiped", "without log", "cordoned", "working"})
  void claims_leave_a_node_one_after_another(String loss) {
    deployTwoClaims();
    switch (loss) {
      case "down" -> api.node("n1", false, "db", "log");
      case "removed" -> api.delete("nodes/n1");
      case "silent" -> api.silence("n1");
      case "wiped" -> api.node("n1", true);
      case "without log" -> api.node("n1", true, "db");
      case "cordoned" -> api.node("n1", true, "db", "log").editSpec().setUnschedulable(true);
      default -> { }
    }
    assertEquals(0, run("restore shop/db --node=n2 --allow-older"), out::toString);
    assertPrinted("Warning: the pods of shop/db also use shop/log on n1");
    api.podOn("", 1, "db", "log");
    out.getBuffer().setLength(0);
    assertEquals(0, run("restore shop/log --node=n2 --allow-older"), out::toString);
    assertFalse(out.toString().contains("Warning"), out::toString);
  }

  @Test
  void a_switch_to_a_copy_names_the_claims_that_must_follow() {
    deployTwoClaims();
    api.report("n1", Map.of(), new NodeCopy("pv-db", NodeCopy.Role.LIVE, "/v/pv-db", 9),
        new NodeCopy("pv-log", NodeCopy.Role.LIVE, "/v/pv-log", 9));
    api.report("n2", Map.of(), new NodeCopy("pv-db", NodeCopy.Role.LIVE, "/v/pv-db", 9));
    assertEquals(0, run("restore shop/db --from-copy=n2"), out::toString);
    assertPrinted("Warning: the pods of shop/db also use shop/log on n1");
  }

  @ParameterizedTest
  @CsvSource({"true, n1, false", "false, n1, true", "false, '', true", "true, '', true"})
  void a_pod_that_would_not_fit_stops_a_restore_only_if_it_works(boolean isUp, String podNode, boolean restores) {
    api.node("n1", isUp, "db");
    api.node("n2", true);
    api.podOn(podNode, 3, "db");
    assertEquals(restores, run("restore shop/db --node=n2") == 0, out::toString);
    assertPrinted((restores ? "Warning: " : "") + "pod shop/app would not be scheduled on node n2 (Insufficient cpu)");
  }

  @Test
  void a_restore_of_all_missing_claims_does_not_warn_of_those_that_follow() throws Exception {
    deployTwoClaims();
    api.delete("nodes/n1");
    restoreMissing(false);
    assertEquals(List.of("n2", "n2"), api.transfers.stream().map(Transfer::target).toList());
    assertFalse(out.toString().contains("Warning"), out::toString);
  }
}
