package dev.keelson.agent.volume.backup;

import static dev.keelson.agent.volume.backup.BackupFixture.VOLUME;
import static dev.keelson.agent.volume.backup.BackupFixture.fails;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.volume.jail.Jail;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.CheckResult;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.LostSnapshots;
import dev.keelson.orchestrator.volume.data.Peer;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Accidents of repositories, with the real restic. */
@Timeout(300)
final class RepositoryDamageTest {
  private static final String HIT = " | xargs -I % dd if=/dev/zero of=% bs=1 count=8 seek=50 conv=notrunc status=none";
  private static final String DATA = "find data -type f -size +1M";

  private BackupFixture node;
  private Backups backups;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    node = new BackupFixture(directory, "ext4");
    var limit = Duration.ofMinutes(1);
    backups = new Backups(new Backups.Settings(node.root.resolve("state"), 0, limit, limit), node.homes,
        new Jail(node.root), node, Gateway.Finder.NONE);
    fill("file");
  }

  @AfterEach
  void stop() throws IOException {
    if (node != null) {
      node.close();
    }
  }

  private void fill(String name) throws Exception {
    Tools.HOST.run("sh", "-c", "head -c 2000000 /dev/urandom >\"$0\"", node.data.resolve(name).toString());
    BackupFixture.awaitIdle(node.data);
  }

  private void inRepository(String script) throws Exception {
    Tools.HOST.run("sh", "-ec", "cd \"$0\"; " + script, node.base.resolve(VOLUME).toString());
  }

  private Job job(Job.Kind kind, RepositoryOptions handling, String... snapshots) {
    return new Job("job", kind, "",
        List.of(new JobItem(VOLUME, 0, false, VOLUME, "secret", List.of(snapshots)).with(handling)),
        new Repository(node.base.toString(), "", "", Map.of(), ""), Peer.NONE);
  }

  private String backup(RepositoryOptions handling, String... parent) throws Exception {
    return requireNonNull(backups.backup(job(Job.Kind.BACKUP, handling, parent), _ -> { }).get(VOLUME));
  }

  private CheckResult check(Job.Kind kind, RepositoryOptions handling, String... snapshots) throws Exception {
    return RecordJson.parse(requireNonNull(backups.check(job(kind, handling, snapshots), _ -> { }).get(VOLUME)),
        CheckResult.class);
  }

  private static RepositoryOptions reading(String part, boolean repair) {
    return new RepositoryOptions(List.of(), "", part, repair);
  }

  private static RepositoryOptions keeping(String attempt, String... snapshots) {
    return new RepositoryOptions(List.of(snapshots), attempt, "", true);
  }

  private long snapshots() throws IOException {
    return OwnedFiles.entries(node.base.resolve(VOLUME).resolve("snapshots")).size();
  }

  @Test
  void without_its_mount_no_repository_is_created_and_nothing_is_forgotten() throws Exception {
    Tools.HOST.run("mount", "-t", "tmpfs", "-o", "size=1G", "tmpfs", node.base.toString());
    var first = backup(RepositoryOptions.NONE);
    Tools.HOST.run("umount", node.base.toString());

    fails("is not mounted at " + node.base, () -> backup(RepositoryOptions.NONE));
    Files.delete(node.root.resolve("state/mounts.json"));
    fails("has vanished", () -> backup(RepositoryOptions.NONE, first));
    fails("has vanished", () -> backups.forget(job(Job.Kind.FORGET, RepositoryOptions.NONE, first)));
    assertTrue(check(Job.Kind.CHECK, RepositoryOptions.NONE, first).problem().contains("has vanished"));
    assertEquals(List.of(), OwnedFiles.entries(node.base));
  }

  @Test
  void a_moved_volume_may_start_a_repository_on_its_new_node_with_a_warning() throws Exception {
    var results = backups.backup(job(Job.Kind.BACKUP, keeping("", "00000000")), _ -> { });
    assertTrue(results.getOrDefault("warning", "").contains("was created anew"), results::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {DATA + " -delete", DATA + HIT, DATA + " | xargs truncate -s 1500000",
      "find data -type f -size -100" + HIT, "find index -type f" + HIT, "rm index/*", "find snapshots -type f" + HIT})
  void a_check_finds_damage_and_the_next_backup_can_be_restored(String damage) throws Exception {
    var first = backup(RepositoryOptions.NONE);
    inRepository(damage);
    var verdict = check(Job.Kind.CHECK, reading(RepositoryOptions.ALL_DATA, false), first);
    assertEquals(List.of(), verdict.intact());
    assertTrue(verdict.problem().contains("is damaged"), verdict.problem());

    var second = backup(reading(verdict.reread(), true), first);
    var restored = Files.createDirectory(node.root.resolve("restored"));
    backups.restore(job(Job.Kind.RESTORE, RepositoryOptions.NONE, second), restored, _ -> { });
    assertEquals(-1, Files.mismatch(node.data.resolve("file"), restored.resolve("file")));
    assertEquals(new CheckResult(List.of(second), "", "", false),
        check(Job.Kind.CHECK, reading(RepositoryOptions.ALL_DATA, false), second));
  }

  @Test
  void a_snapshot_whose_data_is_gone_for_good_is_told_from_the_others_and_cannot_replace_them() throws Exception {
    var first = backup(RepositoryOptions.NONE);
    inRepository(DATA + " -delete");
    fill("file");
    var second = backup(RepositoryOptions.NONE, first);
    assertEquals(List.of(second), check(Job.Kind.CHECK, reading("", true), second, first).intact());

    fails("must stay", () -> backups.forget(job(Job.Kind.FORGET, keeping("", "00000000"), second)));
    var third = backup(RepositoryOptions.NONE, second);
    assertTrue(backups.forget(job(Job.Kind.FORGET, keeping("", second), third)).containsKey("warning"));
    assertEquals(Map.of(), backups.forget(job(Job.Kind.FORGET, keeping("", second), first)));
    assertEquals(new CheckResult(List.of(second), "", "", false),
        check(Job.Kind.CHECK, RepositoryOptions.NONE, second, first));
  }

  @Test
  void a_backup_forgets_what_killed_ones_have_left_and_nothing_else() throws Exception {
    var ofAnotherHistory = backup(keeping("other"));
    var catalogued = backup(keeping("mine"));
    backup(keeping("mine", catalogued), catalogued); // its server is killed
    var last = backup(new RepositoryOptions(List.of(), "mine", "", true, List.of(catalogued), ""));
    assertEquals(3, snapshots());
    assertEquals(3, check(Job.Kind.CHECK, RepositoryOptions.NONE, last, catalogued, ofAnotherHistory).intact().size());
  }

  @Test
  void a_rehearsal_restores_where_there_is_room_and_leaves_nothing() throws Exception {
    var id = backup(RepositoryOptions.NONE);
    assertEquals(new CheckResult(List.of(id), "", "", true), check(Job.Kind.REHEARSE, RepositoryOptions.NONE, id));
    node.homes.setReserve(bytes -> bytes);
    assertEquals(new CheckResult(List.of(id), "", "", false), check(Job.Kind.REHEARSE, RepositoryOptions.NONE, id));
    node.homes.setReserve(_ -> 0);
    inRepository(DATA + HIT);
    assertEquals(List.of(), check(Job.Kind.REHEARSE, RepositoryOptions.NONE, id).intact());
    assertFalse(Files.exists(node.root.resolve("state/rehearsal")));
  }

  @Test
  void a_nodes_first_backup_needs_the_mount_of_the_others_or_a_mark() throws Exception {
    Tools.HOST.run("mount", "-t", "tmpfs", "-o", "size=1G", "tmpfs", node.base.toString());
    var mount = backups.backup(job(Job.Kind.BACKUP, RepositoryOptions.NONE), _ -> { }).getOrDefault("mountPoint", "");
    Tools.HOST.run("umount", node.base.toString());
    Files.delete(node.root.resolve("state/mounts.json"));
    var shared = new RepositoryOptions(List.of(), "", "", true, List.of(), mount);
    fails("nothing is mounted at " + node.base, () -> backup(shared));
    assertEquals(List.of(), OwnedFiles.entries(node.base));
    Files.createFile(node.base.resolve(".local"));
    backup(shared);
    assertEquals(1, snapshots());
  }

  private IOException failedRestore(String snapshot, Path target) {
    return assertThrows(IOException.class,
        () -> backups.restore(job(Job.Kind.RESTORE, RepositoryOptions.NONE, snapshot), target, _ -> { }));
  }

  @ParameterizedTest
  @ValueSource(strings = {DATA + HIT, "rm index/*"})
  void a_restore_reports_damage_so_that_the_next_backup_heals_it(String damage) throws Exception {
    var first = backup(RepositoryOptions.NONE);
    inRepository(damage);
    var failed = failedRestore(first, Files.createDirectory(node.root.resolve("failed")));
    assertTrue(String.valueOf(failed.getMessage()).contains("is damaged"), failed::toString);
    var loss = assertInstanceOf(SnapshotLost.class, failed).loss();
    assertEquals(List.of(first), loss.snapshots());

    backup(reading(loss.reread(), true), first);
    var restored = Files.createDirectory(node.root.resolve("restored"));
    backups.restore(job(Job.Kind.RESTORE, RepositoryOptions.NONE, first), restored, _ -> { });
    assertEquals(-1, Files.mismatch(node.data.resolve("file"), restored.resolve("file")));
  }

  @Test
  void a_restore_reports_a_missing_snapshot_but_blames_no_repository_for_the_node() throws Exception {
    var target = Files.createDirectory(node.root.resolve("failed"));
    assertFalse(failedRestore("00000000", target) instanceof SnapshotLost, "without a repository");
    var id = backup(RepositoryOptions.NONE);
    assertEquals(new LostSnapshots(List.of("00000000"), "", ""),
        assertInstanceOf(SnapshotLost.class, failedRestore("00000000", target)).loss());
    Files.createDirectories(target.resolve("file/in-the-way"));
    assertInstanceOf(ResticErrors.Unexplained.class, failedRestore(id, target));
    Tools.HOST.run("mount", "-t", "tmpfs", "-o", "size=64k", "tmpfs", target.toString());
    assertTrue(String.valueOf(failedRestore(id, target).getMessage()).startsWith("a disk is full"));
  }
}
