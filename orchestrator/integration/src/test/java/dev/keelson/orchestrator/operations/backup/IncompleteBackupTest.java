package dev.keelson.orchestrator.operations.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.destination.Moment;
import dev.keelson.orchestrator.operations.backup.file.BackupFile;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.volume.VolumeBackups;
import dev.keelson.orchestrator.operations.backup.volume.VolumeSettings;
import dev.keelson.store.model.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the outcome for the volumes affects the store's backups and their schedule. */
final class IncompleteBackupTest implements VolumeBackups {
  private static final Duration INTERVAL = Duration.ofHours(6);
  private static final Duration RETRY = Duration.ofMinutes(5);

  private final BackedUpServer server;
  private final BackupFlags targets;
  private final Saver saver;
  private final Schedule schedule;
  private final List<String> owners = new ArrayList<>();
  private Optional<String> lacking = Optional.empty();
  private final List<String> attempts = new ArrayList<>();
  private final CountDownLatch copying = new CountDownLatch(1);
  private CountDownLatch mayFinish = new CountDownLatch(0);
  private Optional<String> loss = Optional.empty();
  private boolean checkFails;
  private Instant reusedSince = Instant.MIN;
  private List<Instant> retainedTimes = List.of();

  IncompleteBackupTest(@TempDir Path home) throws IOException {
    server = new BackedUpServer(home);
    targets = server.targets("--backup-volumes=all", "--backup-volumes-repository=/volumes", "--backup-keep=2");
    saver = server.saver().with(this);
    schedule = new Schedule(INTERVAL, targets, saver, new BackupState(server.data), () -> server.now, _ -> { });
  }

  @Override
  public Optional<String> copy(VolumeSettings settings, CopyRequest round) throws InterruptedException {
    owners.add(round.owner());
    attempts.add(round.attempt());
    reusedSince = round.since().time();
    copying.countDown();
    mayFinish.await();
    return lacking;
  }

  @Override
  public CheckResult check(VolumeSettings settings, Series series) {
    if (checkFails) {
      throw new UserError("the cluster does not respond");
    }
    return new CheckResult(loss, List.of());
  }

  @Override
  public int prune(VolumeSettings settings, Series series, CheckResult checked) {
    retainedTimes = series.retained().stream().map(Moment::time).toList();
    return 0;
  }

  @AfterEach
  void close() {
    server.close();
  }

  /** Returns the reasons of the backups in the directory. */
  private List<String> tickAfter(Duration time) throws IOException, InterruptedException {
    server.now = server.now.plus(time);
    schedule.tick();
    return reasons();
  }

  private List<String> reasons() throws IOException {
    var reasons = new ArrayList<String>();
    for (var file : server.backupFiles()) {
      try (var backup = BackupFile.open(file)) {
        reasons.add(backup.manifest().reason());
      }
    }
    return reasons;
  }

  @Test
  void while_a_volume_is_lacking_the_store_is_saved_once_an_interval_and_the_complete_backup_stays() throws Exception {
    tickAfter(Duration.ZERO);
    var good = schedule.lastGood().orElseThrow();
    lacking = Optional.of("shop/db: node b is down");
    assertEquals(List.of("scheduled", "incomplete"), tickAfter(INTERVAL));
    assertEquals(List.of("scheduled", "incomplete"), tickAfter(RETRY));
    assertEquals(server.now.minus(INTERVAL), reusedSince);
    tickAfter(INTERVAL);
    assertEquals(List.of("scheduled", "incomplete", "incomplete"), tickAfter(INTERVAL));
    assertEquals(List.of(good.manifest().taken(), server.now.minus(INTERVAL), server.now), retainedTimes);
    assertEquals(Optional.of(good), schedule.lastGood());
    assertTrue(schedule.failure().orElseThrow().message().endsWith("lacks the data of shop/db: node b is down"));

    lacking = Optional.empty();
    assertEquals(List.of("incomplete", "scheduled"), tickAfter(RETRY));
    assertEquals(Optional.empty(), schedule.failure());
    assertEquals(1, Set.copyOf(owners).size());
  }

  @Test
  void a_backup_that_skips_volumes_is_not_good_and_clears_no_failure() throws Exception {
    lacking = Optional.of("shop/db: node b is down");
    tickAfter(Duration.ZERO);
    server.saver().save(targets, "upgrade", true);
    assertEquals(List.of("incomplete", "upgrade"), tickAfter(Duration.ZERO));
    assertEquals(Optional.empty(), schedule.lastGood());
    assertTrue(schedule.failure().isPresent());
  }

  @Test
  void a_repaired_server_owns_its_earlier_copies_but_takes_new_ones() throws Exception {
    tickAfter(Duration.ZERO);
    Files.move(server.data.resolve("member/backup"), server.data.resolve("discarded"));
    tickAfter(RETRY);
    assertEquals(owners.get(0), owners.get(1));
    assertEquals(server.now, reusedSince);
  }

  @Test
  void unreadable_backups_and_those_of_the_clusters_other_servers_keep_their_copies() throws Exception {
    Files.createDirectories(server.backups);
    for (var name : List.of("m1-11111111-20250101T000000Z", "m2-11111111-20250202T000000Z",
        "m2-22222222-20250303T000000Z", "m2-11111111-old")) {
      Files.writeString(server.backups.resolve("keelson-" + name + ".backup"), "unreadable");
    }
    schedule.tick();
    assertEquals(List.of(Instant.parse("2025-01-01T00:00:00Z"), server.now, Instant.parse("2025-02-02T00:00:00Z")),
        retainedTimes);
  }

  @Test
  void choosing_volumes_causes_a_backup() throws Exception {
    server.save();
    assertEquals(List.of("manual", "change"), tickAfter(RETRY));
  }

  @Test
  void a_manual_backup_elsewhere_neither_reuses_nor_owns_the_copies_of_the_schedule(@TempDir Path other)
      throws Exception {
    tickAfter(Duration.ZERO);
    server.now = server.now.plus(RETRY);
    saver.save(server.targets("--backup-dir=" + other).or(targets), "manual", false);
    assertEquals(server.now, reusedSince);
    assertNotEquals(owners.getFirst(), owners.getLast());
  }

  @Test
  void a_named_backup_pins_its_copies_and_fails_if_one_is_lacking() {
    lacking = Optional.of("shop/db: node b is down");
    var file = server.backups.resolve("named");
    assertThrows(UserError.class, () -> saver.saveAs(file.toString(), targets));
    assertTrue(Files.exists(file));
    assertEquals(List.of(PINNED), owners);
  }

  @Test
  void a_backup_that_finds_a_lost_snapshot_is_not_good_and_replaces_none() throws Exception {
    tickAfter(Duration.ZERO);
    tickAfter(INTERVAL);
    var good = schedule.lastGood();
    loss = Optional.of("shop/db: snapshot 1 cannot be restored");
    assertEquals(3, tickAfter(INTERVAL).size());
    assertTrue(schedule.failure().orElseThrow().message().startsWith(loss.orElseThrow()));
    tickAfter(RETRY);
    assertEquals(3, tickAfter(RETRY).size()); // retries do not fill the disk
    assertEquals(good, schedule.lastGood());
    assertTrue(Files.exists(Path.of(good.orElseThrow().file())));
    loss = Optional.empty();
    assertEquals(2, tickAfter(RETRY).size());
    assertEquals(reusedSince.getEpochSecond(), schedule.lastGood().orElseThrow().manifest().volumesSince());
    assertEquals(Optional.empty(), schedule.failure());
  }

  @Test
  void the_mark_of_snapshots_lasts_until_no_volume_is_lacking() throws Exception {
    lacking = Optional.of("shop/db: the agent was killed");
    tickAfter(Duration.ZERO);
    lacking = Optional.empty();
    tickAfter(RETRY);
    tickAfter(INTERVAL);
    assertEquals(attempts.get(0), attempts.get(1));
    assertNotEquals(attempts.get(1), attempts.get(2));
  }

  @Test
  void a_backup_elsewhere_does_not_end_the_failure_of_the_schedule(@TempDir Path other) throws Exception {
    lacking = Optional.of("shop/db: node b is down");
    tickAfter(Duration.ZERO);
    lacking = Optional.empty();
    saver.save(server.targets("--backup-dir=" + other).or(targets), "manual", false);
    assertTrue(schedule.failure().isPresent());
  }

  @Test
  void the_store_is_saved_while_a_volume_takes_long_and_that_backup_is_replaced() throws Exception {
    mayFinish = new CountDownLatch(1);
    var interim = new ArrayList<String>();
    var impatient = server.saver(line -> {
      if (line.contains("meanwhile")) {
        interim.add(line);
        mayFinish.countDown();
      }
    }).with(this, Duration.ZERO);
    try (var _ = impatient.lock(Duration.ZERO)) {
      impatient.save(targets, "manual", true);
    }
    assertEquals(1, interim.size());
    assertEquals(List.of("manual"), reasons());
  }

  @Test
  void a_command_that_waits_for_a_volume_holds_up_neither_an_upgrade_nor_the_schedule() throws Exception {
    mayFinish = new CountDownLatch(1);
    var command = new FutureTask<>(() -> {
      try (var _ = saver.lock(Duration.ZERO)) {
        return saver.saveAs(server.data.resolve("named").toString(), targets);
      }
    });
    Thread.startVirtualThread(command);
    try {
      copying.await();
      server.save();
      server.put("key", Bytes.utf8("value"));
      new Schedule(INTERVAL, targets, server.saver().with(this, Duration.ZERO), new BackupState(server.data),
          () -> server.now, _ -> { }).tick();
      assertEquals(List.of("manual", "interim"), reasons());
    } finally {
      mayFinish.countDown();
    }
    assertEquals("manual", command.get().manifest().reason());
  }

  @Test
  void the_last_checked_backup_stays_until_another_is_checked() throws Exception {
    tickAfter(Duration.ZERO);
    var checked = Path.of(schedule.lastGood().orElseThrow().file());
    checkFails = true;
    tickAfter(INTERVAL);
    tickAfter(INTERVAL);
    assertEquals(3, tickAfter(INTERVAL).size());
    assertTrue(Files.exists(checked));
    checkFails = false;
    assertEquals(2, tickAfter(RETRY).size());
  }

  @Test
  void the_server_names_its_repository_and_the_owner_of_its_copies() throws Exception {
    tickAfter(Duration.ZERO);
    var report = JsonNodeFactory.instance.objectNode();
    new BackupReport(schedule, () -> server.now).addTo(report);
    assertEquals("/volumes", report.path("backup").path("volumesRepository").asText());
    assertEquals(Manifest.ownerId(owners.getLast()), schedule.lastGood().orElseThrow().manifest().volumesOwner());
  }
}
