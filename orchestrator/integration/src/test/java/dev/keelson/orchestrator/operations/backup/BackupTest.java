package dev.keelson.orchestrator.operations.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.file.BackupFile;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import dev.keelson.orchestrator.operations.backup.volume.SavedVolumes;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.program.ServerCommand;
import dev.keelson.store.StoreDump;
import dev.keelson.store.model.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The file, retention and the schedule, with a real store. */
final class BackupTest {
  private final Path home;
  private final BackedUpServer server;
  private final List<String> events = new ArrayList<>();

  BackupTest(@TempDir Path home) throws IOException {
    this.home = home;
    this.server = new BackedUpServer(home);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private static void refused(String text, Executable action) {
    var message = String.valueOf(assertThrows(UserError.class, action).getMessage());
    assertTrue(message.contains(text), message);
  }

  private static void verify(Path file, BackupSecret secret) throws IOException {
    try (var backup = BackupFile.open(file)) {
      backup.unlock(secret).verify();
    }
  }

  private Schedule schedule(String... flags) {
    return new Schedule(Duration.ofHours(6), server.targets(flags), server.saver(), new BackupState(server.data),
        () -> server.now, events::add);
  }

  private void tickAfter(Duration time, Schedule schedule) throws InterruptedException {
    server.now = server.now.plus(time);
    schedule.tick();
  }

  @Test
  void a_backup_has_every_row_and_the_keys_and_shows_none() throws Exception {
    var noise = new byte[3 << 20];
    new Random(1).nextBytes(noise);
    server.put("large", Bytes.wrap(noise));
    var file = server.save();
    assertFalse(Files.readString(file, ISO_8859_1).contains(new String(noise, 1 << 20, 16, ISO_8859_1)));
    try (var backup = BackupFile.open(file)) {
      assertEquals(List.of("11111111-first", "m1", server.store.revision()),
          List.of(backup.manifest().cluster(), backup.manifest().server(), backup.manifest().revision()));
      var unlocked = backup.unlock(server.files().requireSecret());
      assertEquals("the key of the CA", unlocked.contents().keys().get("ca.key"));
      unlocked.extractStore(home.resolve("restored"));
    }
    try (var copy = BackedUpServer.open(home.resolve("restored")); var restored = copy.view();
        var original = server.store.view()) {
      assertTrue(restored.lease(7).isPresent() && restored.auth().users().containsKey("alice"));
      var expected = new ByteArrayOutputStream();
      var actual = new ByteArrayOutputStream();
      StoreDump.write(original, expected);
      StoreDump.write(restored, actual);
      assertArrayEquals(expected.toByteArray(), actual.toByteArray());
    }
  }

  @Test
  void a_backup_has_the_keys_of_an_unfinished_rotation_and_the_files_that_flags_name() throws Exception {
    for (var name : SharedKeyFiles.NAMES) {
      SharedKeyFiles.change(server.pki, Map.of(name, "text of " + name));
    }
    var policy = Files.writeString(home.resolve("policy"), "rules", UTF_16);
    var command = new CommandLine(new ServerCommand());
    command.parseArgs("--audit-policy-file=" + policy, "--audit-log-path=" + Files.createFile(home.resolve("log")),
        "--service-account-key-file=" + server.pki.resolve("sa.pub"), "--token-auth-file=" + home.resolve("gone"),
        "--cert-file=" + Files.writeString(server.pki.resolve("own.crt"), "certificate"));
    new BackupState(server.data).record(NamedFiles.of(command.getCommandSpec()));
    try (var backup = BackupFile.open(server.save())) {
      var contents = backup.unlock(server.files().requireSecret()).contents();
      SharedKeyFiles.NAMES.forEach(name -> assertEquals("text of " + name, contents.keys().get(name)));
      assertEquals(Map.of(policy.toString(), "rules", "own.crt", "certificate"), contents.named());
    }
  }

  @Test
  void every_cut_and_every_changed_byte_is_refused() throws Exception {
    var whole = Files.readAllBytes(server.save());
    var bad = home.resolve("bad");
    for (int at = 0; at < whole.length; at++) {
      Files.write(bad, Arrays.copyOf(whole, at));
      refused(bad + " is truncated: ", () -> BackupFile.open(bad).close());
      var changed = whole.clone();
      changed[at] ^= 1;
      Files.write(bad, changed);
      refused(bad + " is ", () -> BackupFile.open(bad).close());
    }
    Files.writeString(bad, "a letter");
    refused("is not a Keelson backup", () -> BackupFile.open(bad).close());

    // A new checksum does not hide a change from someone who has the token.
    whole[whole.length - 40] ^= 1;
    var sum = MessageDigest.getInstance("SHA-256").digest(Arrays.copyOf(whole, whole.length - 32));
    System.arraycopy(sum, 0, whole, whole.length - 32, 32);
    BackupFile.open(Files.write(bad, whole)).close();
    refused("is damaged", () -> verify(bad, server.files().requireSecret()));
  }

  @Test
  void only_its_passphrase_opens_a_backup_however_the_file_is_encoded() throws Exception {
    var token = server.files().requireSecret();
    server.passphrase = Optional.of(Files.writeString(home.resolve("a"), "caf\u00e9 noir\n"));
    var file = server.save();
    verify(file,
        BackupSecret.ofPassphraseFile(Files.writeString(home.resolve("b"), "cafe\u0301\u00a0noir\r\n", UTF_16)));
    refused("the passphrase does not open",
        () -> verify(file, BackupSecret.ofPassphraseFile(Files.writeString(home.resolve("c"), "tea"))));
    refused("give it with --passphrase-file", () -> verify(file, token));
    refused("is empty", () -> BackupSecret.ofPassphraseFile(Files.writeString(home.resolve("d"), " \n")));
  }

  @Test
  void a_rotation_is_followed_by_a_backup_and_the_old_one_keeps_its_token() throws Exception {
    var old = server.rotateToken();
    var schedule = schedule();
    schedule.tick();
    var next = BackupSecret.ofToken(server.rotateToken());
    tickAfter(Duration.ofMinutes(1), schedule);
    var files = server.backupFiles();
    verify(files.getLast(), next);
    refused("begins with \"" + old.id() + ".\"", () -> verify(files.getFirst(), next));
    verify(files.getFirst(), BackupSecret.ofTokenFile(Files.writeString(home.resolve("token"),
        "\ufeffsudo keelson join --as=server " + old.text() + "@https://10.0.0.1:6443\r\n")));

    Files.writeString(server.pki.resolve("ca.key"), "the next key");
    tickAfter(Duration.ofMinutes(1), schedule);
    assertEquals(3, server.backupFiles().size());
  }

  @Test
  void restarts_do_not_postpone_a_backup_and_ten_are_kept() throws Exception {
    var counts = new ArrayList<Integer>();
    for (int start = 0; start < 24; start++) {
      tickAfter(Duration.ofHours(3), schedule());
      counts.add(server.backupFiles().size());
    }
    assertEquals(List.of(1, 1, 2, 2, 3), counts.subList(0, 5));
    assertEquals(10, counts.getLast());
    assertEquals(List.of(), events);
  }

  @Test
  void retention_spares_foreign_files_and_the_last_intact_backup() throws Exception {
    var spared = new ArrayList<>(List.of(server.save()));
    server.becomeCluster("22222222-second");
    var oldest = server.save();
    spared.add(Files.copy(oldest, inYear(oldest, "2025")));
    spared.add(Files.writeString(inYear(oldest, "2024"), "notes"));
    spared.add(Path.of(server.saver().saveAs(server.backups.toString(), server.targets()).location()));
    spared.add(server.save());
    var damaged = server.save();
    Files.write(damaged, Arrays.copyOf(Files.readAllBytes(damaged), (int) Files.size(damaged) - 1));
    spared.add(damaged);

    assertEquals(1, server.saver().prune(server.targets("--backup-keep=1"), home));
    assertEquals(spared.stream().sorted().toList(), server.backupFiles());
  }

  /** Changes only the name, because the number of the temporary directory may contain a year too. */
  private static Path inYear(Path backup, String year) {
    return backup.resolveSibling(String.valueOf(backup.getFileName()).replace("2026", year));
  }

  @Test
  void retention_spares_the_backups_of_another_history_of_the_cluster() throws Exception {
    server.becomeCluster("11111111-first");
    var spared = new ArrayList<>(List.of(server.save()));
    try (var restored = new BackedUpServer(home.resolve("restored"))) {
      var flags = new String[] {"--backup-keep=1", "--backup-dir=" + server.backups};
      restored.save(flags);
      spared.add(restored.save(flags));
      restored.storeId++;
      restored.becomeCluster("11111111-first");
      restored.save(flags);
      spared.add(restored.save(flags));
    }
    assertEquals(spared.stream().sorted().toList(), server.backupFiles());
  }

  @Test
  void a_full_disk_changes_nothing_and_is_reported_until_a_backup_succeeds() throws Exception {
    var before = List.of(server.save());
    server.reserveBytes = Long.MAX_VALUE;
    var full = schedule("--backup-keep=1");
    tickAfter(Duration.ofDays(7), full);
    tickAfter(Duration.ofSeconds(29), full);
    assertEquals(before, server.backupFiles());
    assertEquals(1, events.size());
    assertTrue(events.getFirst().endsWith("free some space"), events::toString);
    tickAfter(Duration.ofSeconds(1), full);
    tickAfter(Duration.ofSeconds(59), full);
    assertEquals(2, events.size(), "the first retry comes soon, and the next after twice the time");
    assertFalse(full.isOverdue());
    tickAfter(Duration.ofHours(1), full);
    assertTrue(full.isOverdue());

    server.reserveBytes = 0;
    var restarted = schedule();
    assertTrue(restarted.failure().isPresent());
    tickAfter(Duration.ofMinutes(5), restarted);
    assertEquals(Optional.empty(), restarted.failure());
    assertEquals(2, server.backupFiles().size());
  }

  @Test
  void a_failed_upload_is_retried_without_new_backups() throws Exception {
    try (var broken = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> hangUp(broken));
      var credentials = Files.writeString(home.resolve("credentials"),
          "export AWS_ACCESS_KEY_ID=id\r\nAWS_SECRET_ACCESS_KEY=\"hidden\"\r\n", UTF_16);
      var schedule = schedule("--backup-s3-url=s3://bucket", "--backup-s3-credentials-file=" + credentials,
          "--backup-s3-endpoint=http://127.0.0.1:" + broken.getLocalPort());
      schedule.tick();
      tickAfter(Duration.ofMinutes(5), schedule);
    }
    assertEquals(1, server.backupFiles().size());
    assertEquals(2, events.size());
    assertTrue(events.getLast().startsWith("cannot reach http://127.0.0.1:"), events::toString);
  }

  private static void hangUp(ServerSocket socket) {
    try {
      while (true) {
        socket.accept().close();
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  @Test
  void an_existing_file_is_not_replaced() throws Exception {
    var file = Files.writeString(home.resolve("mine"), "notes");
    refused("already exists", () -> server.saver().saveAs(file.toString(), server.targets()));
    assertEquals("notes", Files.readString(file));
  }

  @Test
  void flags_turn_the_schedule_on_and_contradictions_are_refused() {
    assertEquals(List.of(Duration.ZERO, Duration.ofHours(6), Duration.ZERO), List.of(flags().interval(),
        flags("--backup-dir=b").interval(), flags("--backup-dir=b", "--backup-interval=0").interval()));
    refused("give 1 or more", flags("--backup-keep=0")::check);
    refused("give --backup-s3-endpoint", flags("--backup-s3-url=s3://b")::check);
    refused("add --backup-s3-url", flags("--backup-s3-region=r")::check);
    refused("the S3 URL is malformed", flags("--backup-s3-url=s3://id:secret@b")::check);
  }

  private static ScheduleFlags flags(String... words) {
    return CommandLine.populateCommand(new ScheduleFlags(), words);
  }

  @Test
  void a_directory_that_was_emptied_gets_backups_unless_its_disk_is_missing() throws Exception {
    Files.delete(server.save());
    Files.delete(server.save());
    new BackupState(server.data).record(new BackupDisk(server.backups.toString(), server.backups.toString()));
    refused("is not mounted at " + server.backups, () -> server.save());
    assertEquals(List.of(), server.backupFiles());
  }

  @Test
  void a_backup_with_a_future_date_neither_stops_the_schedule_nor_outlives_newer_ones() throws Exception {
    var schedule = schedule("--backup-keep=1");
    tickAfter(Duration.ofDays(400), schedule);
    var future = server.backupFiles().getFirst();
    server.put("key", Bytes.utf8("value"));
    tickAfter(Duration.ofDays(-400), schedule);
    assertEquals(1, server.backupFiles().size());
    assertFalse(Files.exists(future));
  }

  @Test
  void a_backup_elsewhere_does_not_hide_that_the_disk_is_missing() throws Exception {
    Files.delete(server.save());
    new BackupState(server.data).record(new BackupDisk(server.backups.toString(), server.backups.toString()));
    server.save("--backup-dir=" + home.resolve("elsewhere"));
    refused("is not mounted at " + server.backups, () -> server.save());
  }

  @Test
  void a_trial_restore_reads_the_catalog_and_its_key_from_the_backup_and_leaves_nothing() throws Exception {
    var scratch = Files.createDirectory(home.resolve("scratch"));
    var trial = new TrialRestore(scratch, new DiskSpace(server.data, 0));
    var secret = server.files().requireSecret();
    try (var backup = BackupFile.open(server.save())) {
      assertFalse(backup.unlock(secret).verifyAndFind(SavedVolumes.RECORD_PREFIX));
    }
    server.put("/registry/persistentvolumes/pv", Bytes.utf8("{}"));
    server.put("/registry/configmaps/kube-system/keelson-volume-pv", Bytes.utf8("""
        {"metadata": {"labels": {"keelson.dev/volume-backups": "true"}},
         "data": {"record": "{\\"volume\\": \\"pv\\", \\"copies\\": [{\\"snapshot\\": \\"s\\"}]}"}}"""));
    try (var backup = BackupFile.open(server.save())) {
      refused("lacks the Secret", () -> trial.run(backup, backup.unlock(secret)));
    }
    server.put("/registry/secrets/kube-system/keelson-volume-backups", Bytes.utf8("{\"data\": {\"key\": \"YQ==\"}}"));
    try (var backup = BackupFile.open(server.save())) {
      assertTrue(backup.unlock(secret).verifyAndFind(SavedVolumes.RECORD_PREFIX));
      var saved = trial.run(backup, backup.unlock(secret));
      assertEquals("s", saved.catalog().getFirst().copies().getFirst().snapshot());
      assertEquals(Set.of("pv"), saved.existing());
      assertArrayEquals(new byte[] {'a'}, saved.key().orElseThrow().data().find("key").orElseThrow());
    }
    assertArrayEquals(new String[0], scratch.toFile().list());
  }
}
