package dev.keelson.orchestrator.operations.volume;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.backup.destination.Moment;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.backup.volume.Checker;
import dev.keelson.orchestrator.operations.backup.volume.Copier;
import dev.keelson.orchestrator.operations.backup.volume.LocalClaim;
import dev.keelson.orchestrator.operations.backup.volume.Pruner;
import dev.keelson.orchestrator.operations.backup.volume.SavedVolumes;
import dev.keelson.orchestrator.operations.backup.volume.Verifier;
import dev.keelson.orchestrator.operations.backup.volume.VolumeBackups;
import dev.keelson.orchestrator.operations.backup.volume.VolumeFlags;
import dev.keelson.orchestrator.operations.backup.volume.VolumeSettings;
import dev.keelson.orchestrator.operations.restore.volume.BackupSelector;
import dev.keelson.orchestrator.operations.restore.volume.ClaimRestorer;
import dev.keelson.orchestrator.operations.restore.volume.MissingVolumes;
import dev.keelson.orchestrator.operations.volume.ModelRepositories.Pack;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Runs random commands and accidents against the real API server, catalog, copier, pruner, transfers and restores.
 * Whatever a command has reported as saved is what a restore returns, unless the restore says that it cannot.
 */
final class SavedIsRestoredTest {
  private static final int STEPS = 60;
  private static final int KEEP = 2;
  private static final List<String> CLAIMS = List.of("data", "log");
  private static final Pattern BACKED_UP = Pattern.compile("Backed up default/(\\w+) as snapshot (\\w+) .*");
  private static final VolumeSettings SETTINGS = CommandLine.populateCommand(new VolumeFlags(), "--backup-volumes=all",
      "--backup-volumes-repository=/share").settings(Optional.empty(), new S3Flags()).orElseThrow();

  private final Random random = new Random();
  private final LiveApi api;
  private final ModelCluster cluster;
  private final ModelRepositories repositories;
  private final List<String> log = new ArrayList<>();
  private final List<StoreBackup> retained = new ArrayList<>();
  /** The data that each volume's pods have seen last, unless an accident has destroyed it. */
  private final Map<String, String> latest = new HashMap<>();
  private final Set<String> deletedSnapshots = new HashSet<>();
  /** The volumes that may have a corrupt file which nothing has read yet. */
  private final Set<String> unread = new HashSet<>();
  private Ledger ledger = new Ledger(new ArrayList<>(), new HashMap<>());
  private Instant now = Instant.parse("2027-01-01T00:00:00Z");
  private String owner = "server";
  /** How many entries of the ledger belong to the series before the last restore of the cluster. */
  private int inherited;
  private boolean sharesPod;
  private boolean isLossUnreported;
  private boolean isDisturbed;
  private int serial;

  private record StoreBackup(Moment moment, ModelCluster.Store objects, SavedVolumes volumes, Ledger ledger) {}

  private interface Command {
    void run() throws IOException, InterruptedException;
  }

  SavedIsRestoredTest(@TempDir Path directory) {
    api = LiveApi.start(directory);
    cluster = new ModelCluster(api, random);
    repositories = cluster.repositories;
  }

  @AfterEach
  void close() {
    api.close();
  }

  @Seeds(12)
  void a_restore_returns_what_was_reported_as_saved(long seed) throws InterruptedException {
    random.setSeed(new SplittableRandom(seed).nextLong());
    CLAIMS.forEach(claim -> create(claim, "a"));
    sharesPod = random.nextBoolean();
    if (sharesPod) {
      cluster.nodes.admin.create(Pod.TYPE, "default", TwoNodes.pod(CLAIMS));
    }
    try {
      for (int step = 0; step < STEPS; step++) {
        now = now.plus(Duration.ofHours(1));
        step(pick(CLAIMS));
        checkSnapshotsStay();
      }
    } catch (AssertionError | RuntimeException failed) {
      throw new AssertionError(failed + " after:\n" + String.join("\n", log), failed);
    }
  }

  private void step(String name) throws InterruptedException {
    var claim = cluster.claim(name);
    switch (random.nextInt(20)) {
      case 0, 1 -> claim.ifPresent(this::write);
      case 3, 4, 5, 6, 7 -> save();
      case 8, 9, 10 -> move(name);
      case 11, 12 -> restoreNewest(name);
      case 13 -> restoreNamed(name);
      case 14 -> restoreCluster();
      case 15 -> {
        claim.ifPresent(this::delete);
        if (claim.isEmpty() || random.nextInt(3) > 0) {
          create(name, LocalClaim.list(cluster.client).stream().map(LocalClaim::node).findFirst().orElse("b"));
        }
      }
      case 16 -> {
        now = now.plus(Duration.ofDays(random.nextInt(-900, 900)));
        log.add("* the clock jumps to " + now);
      }
      case 2, 17 -> damage(claim);
      case 18 -> whileUnmounted(name);
      default -> verify();
    }
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String next(String prefix) {
    serial++;
    return prefix + serial;
  }

  /** Returns whether the command exits with 0. It may be killed, and its transfers are then left to the servers. */
  private boolean run(String title, Command command) throws InterruptedException {
    isDisturbed = random.nextInt(4) == 0;
    log.add("$ " + title + (isDisturbed ? " (with a kill)" : ""));
    if (isDisturbed) {
      cluster.failBefore(random.nextInt(1, random.nextBoolean() ? 8 : 40), random.nextInt(3) > 0);
    }
    try {
      command.run();
      return true;
    } catch (IOException | UserError | ModelCluster.Killed failed) {
      log.add("error: " + failed.getMessage());
      return false;
    } finally {
      cluster.settle();
    }
  }

  private String data(String claim) {
    return cluster.claim(claim).map(found -> cluster.agent(found).home).orElse("");
  }

  private String volume(String claim) {
    return cluster.claim(claim).map(found -> found.volume().name()).orElse("");
  }

  private boolean isRestorable(Ledger.Entry entry) {
    return repositories.read(entry.volume(), entry.snapshot()).equals(Optional.of(entry.data()));
  }

  private void create(String claim, String node) {
    var volume = next("pv");
    log.add("* " + claim + " is created on " + node + " with the volume " + volume);
    cluster.createClaim(claim, volume, node, "empty " + volume);
    latest.put(volume, "empty " + volume);
  }

  private void delete(LocalClaim claim) {
    log.add("* " + claim.key() + " is deleted");
    cluster.deleteClaim(claim);
    latest.remove(claim.volume().name());
  }

  private void write(LocalClaim claim) {
    var agent = cluster.agent(claim);
    if (!agent.home.isEmpty()) {
      agent.home = next("text");
      latest.put(claim.volume().name(), agent.home);
      log.add("* " + claim.key() + " gets " + agent.home);
    }
  }

  private void damage(Optional<LocalClaim> claim) throws InterruptedException {
    if (ledger.entries().isEmpty() || random.nextInt(4) == 0) {
      claim.ifPresent(lost -> {
        log.add("* " + lost.key() + " loses its data");
        cluster.agent(lost).home = "";
        latest.remove(lost.volume().name());
      });
      return;
    }
    var entry = pick(ledger.newest());
    var repo = requireNonNull(repositories.share.get(entry.volume()));
    var harm = pick(List.of(Pack.values()));
    log.add("* snapshot " + entry.snapshot() + " is " + (harm == Pack.GOOD ? "deleted" : harm));
    boolean isReported = new Catalog(cluster.client).all().stream()
        .anyMatch(record -> record.audit(SETTINGS.base()).lost().contains(entry.snapshot()));
    isLossUnreported |= harm == Pack.GOOD && !isReported && isRestorable(entry) && !retained.isEmpty()
        && retained.getLast().ledger().newest().contains(entry) && ledger.entries().indexOf(entry) >= inherited;
    if (harm == Pack.GOOD) {
      repo.snapshots().remove(entry.snapshot());
      deletedSnapshots.add(entry.snapshot());
    } else {
      repo.packs().replace(entry.data(), harm);
      unread.add(entry.volume());
    }
    // Chance alone would seldom get to these before the next backup replaces the snapshot.
    if (random.nextBoolean()) {
      restoreNewest(entry.claim());
    }
    if (random.nextBoolean()) {
      verify();
      save();
    }
  }

  /** Without a memory of the mount, a node cannot tell a missing one at its first backup of a volume. */
  private void whileUnmounted(String claim) throws InterruptedException {
    var catalog = new Catalog(cluster.client).all();
    boolean isKnown = LocalClaim.list(cluster.client).stream().allMatch(each -> catalog.stream()
        .filter(record -> record.volume().equals(each.volume().name()))
        .anyMatch(record -> record.copies().stream().anyMatch(copy -> copy.node().equals(each.node()))));
    log.add("* the share is not mounted for one command");
    repositories.isMounted = false;
    if (isKnown) {
      save();
    } else {
      restoreNewest(claim);
    }
    repositories.isMounted = true;
  }

  private void save() throws InterruptedException {
    var claims = LocalClaim.list(cluster.client);
    int known = ledger.entries().size();
    boolean isHealthy = repositories.isMounted && deletedSnapshots.isEmpty()
        && ledger.newest().stream().allMatch(this::isRestorable) && unread.isEmpty()
        && claims.stream().allMatch(claim -> !cluster.agent(claim).home.isEmpty());
    boolean succeeded = run("backup save", this::backUpAndPrune);
    repositories.isMounted = true;
    var saved = ledger.entries().subList(known, ledger.entries().size());
    assertTrue(succeeded || isDisturbed || !isHealthy, "a backup failed without a cause");
    if (succeeded) {
      assertFalse(isLossUnreported, "a backup succeeded, although a snapshot of the last one was lost");
      assertEquals(claims.size(), saved.size(), "claims in the backup");
      saved.forEach(entry -> assertTrue(isRestorable(entry) || isSecretlyCorrupt(entry), "cannot restore " + entry));
    }
    isLossUnreported = false;
  }

  private boolean isSecretlyCorrupt(Ledger.Entry entry) {
    var repo = repositories.share.get(entry.volume());
    return unread.contains(entry.volume()) && repo != null && repo.packs().get(entry.data()) == Pack.CORRUPT;
  }

  /** The steps of {@code Saver}, whose own store would not be that of the API. */
  private void backUpAndPrune() throws IOException, InterruptedException {
    var catalog = new Catalog(cluster.client);
    var lacking = new Copier(cluster.client, SETTINGS, new VolumeBackups.CopyRequest(owner, "attempt", Moment.END),
        () -> now, this::noteSaved).run();
    var existing = CLAIMS.stream().map(this::volume).collect(Collectors.toSet());
    retained.add(new StoreBackup(new Moment(now, catalog.revision()), cluster.saveStore(),
        new SavedVolumes(catalog.all(), existing, Optional.empty()), ledger.copy()));
    var restorable = restorableVolumes();
    var checked = new Checker(cluster.client, SETTINGS, series(), log::add).run();
    var loss = checked.loss();
    if (retained.size() > KEEP) {
      retained.removeFirst();
    }
    var _ = new Pruner(cluster.client, SETTINGS, series(), log::add).run(checked);
    assertEquals(restorable, restorableVolumes(), "volumes that have a good snapshot, after pruning");
    var failure = lacking.or(() -> loss);
    if (failure.isPresent()) {
      throw new UserError(failure.get());
    }
  }

  private VolumeBackups.Series series() {
    return new VolumeBackups.Series(owner, retained.stream().map(StoreBackup::moment).toList(), Duration.ZERO);
  }

  private void noteSaved(String line) {
    log.add(line);
    var matcher = BACKED_UP.matcher(line);
    if (matcher.matches()) {
      var claim = matcher.group(1);
      ledger.saved(claim, volume(claim), matcher.group(2), now, data(claim));
    }
  }

  private Set<String> restorableVolumes() {
    return ledger.entries().stream().filter(entry -> !unread.contains(entry.volume()) && isRestorable(entry))
        .map(Ledger.Entry::volume).collect(Collectors.toSet());
  }

  private void checkSnapshotsStay() {
    Stream.concat(Stream.of(ledger), retained.stream().map(StoreBackup::ledger)).flatMap(each -> each.newest().stream())
        .filter(entry -> !deletedSnapshots.contains(entry.snapshot())).forEach(entry -> assertFalse(
            repositories.present(entry.volume(), List.of(entry.snapshot())).isEmpty(), "the share lacks " + entry));
  }

  private void verify() throws InterruptedException {
    if (retained.isEmpty()) {
      return;
    }
    var backup = retained.getLast();
    var needed = backup.ledger().newest().stream().filter(entry -> backup.volumes().existing().contains(entry.volume()))
        .toList();
    var manifest =
        new Manifest("", "", backup.moment().time().toString(), backup.moment().revision(), "", "", "", "", 0, 0);
    if (run("backup verify", () -> new Verifier(cluster.client, new S3Flags(), SETTINGS.timeout(), log::add)
        .run(manifest, backup.volumes(), Verifier.Depth.READ))) {
      needed.forEach(entry -> assertTrue(isRestorable(entry), "verified, but cannot restore " + entry));
    } else {
      isLossUnreported = false;
    }
    if (!isDisturbed) {
      needed.forEach(entry -> unread.remove(entry.volume()));
    }
  }

  private void move(String name) throws InterruptedException {
    var claim = cluster.claim(name).orElse(null);
    if (claim == null) {
      return;
    }
    var before = CLAIMS.stream().map(this::data).toList();
    boolean wereTogether = sharesPod && nodeCount() == 1;
    var target = claim.node().equals("a") ? "b" : "a";
    boolean moved = run("volumes move " + name, () -> new VolumeMover(cluster.client, log::add)
        .move(claim.key(), target));
    assertEquals(before, CLAIMS.stream().map(this::data).toList(), "the data after a move");
    assertTrue(moved ? cluster.claim(name).orElseThrow().node().equals(target) : isDisturbed || before.contains(""));
    assertTrue(!wereTogether || nodeCount() == 1, "the claims of a pod are split");
  }

  private long nodeCount() {
    return LocalClaim.list(cluster.client).stream().map(LocalClaim::node).distinct().count();
  }

  private ClaimRestorer restoring(boolean allowsOlder) {
    return new ClaimRestorer(cluster.client, new S3Flags(), Optional.empty(), allowsOlder, log::add);
  }

  private void restoreNewest(String claim) throws InterruptedException {
    var meanings = ledger.meanings(claim, volume(claim));
    boolean isObvious = meanings.size() == 1 && !data(claim).isEmpty();
    boolean restored = restore(claim, new BackupSelector.Newest(), meanings.size() == 1 ? meanings : List.of());
    assertTrue(restored || isDisturbed || !isObvious || !isRestorable(meanings.getFirst()), "refused without a cause");
  }

  /** By its snapshot or its time, which several backups may have. */
  private void restoreNamed(String claim) throws InterruptedException {
    var listed = new Catalog(cluster.client).all().stream().flatMap(record -> record.copies().stream())
        .map(BackupCopy::snapshot).toList();
    var choices = ledger.entries().stream()
        .filter(entry -> entry.claim().equals(claim) && listed.contains(entry.snapshot())).toList();
    if (!choices.isEmpty()) {
      var entry = pick(choices);
      boolean byTime = random.nextBoolean()
          && choices.stream().filter(other -> other.time().equals(entry.time())).count() == 1;
      var wanted = byTime ? new BackupSelector.Until(entry.time()) : new BackupSelector.Snapshot(entry.snapshot());
      assertTrue(restore(claim, wanted, List.of(entry)) || isDisturbed || !isRestorable(entry), "refused " + entry);
    }
  }

  /** Nothing may change without the one right backup. */
  private boolean restore(String claim, BackupSelector wanted, List<Ledger.Entry> right) throws InterruptedException {
    var before = data(claim);
    var last = cluster.claim(claim).flatMap(found -> Transfer.of(found.volume()));
    boolean succeeded = run("volumes restore " + claim + " " + wanted,
        () -> restoring(false).restore(new ObjectKey("default", claim), wanted, Optional.empty(), ""));
    boolean changed = cluster.claim(claim).flatMap(found -> Transfer.of(found.volume()))
        .filter(transfer -> transfer.isCommitted() && !Optional.of(transfer).equals(last)).isPresent();
    assertEquals(succeeded, changed && (succeeded || !isDisturbed), "whether the restore has happened");
    assertEquals(changed ? right.stream().map(Ledger.Entry::data).toList() : List.of(before), List.of(data(claim)));
    if (changed) {
      ledger.restored(volume(claim), right.getFirst());
      latest.put(volume(claim), data(claim));
    }
    return succeeded;
  }

  /** If the command stops, the administrator switches to the copies that the pods have used last. */
  private void restoreCluster() throws InterruptedException {
    if (retained.isEmpty()) {
      return;
    }
    var backup = pick(retained);
    log.add("* the store goes back to " + backup.moment().time());
    cluster.restoreStore(backup.objects());
    ledger = backup.ledger().copy();
    retained.clear();
    owner = next("server");
    inherited = ledger.entries().size();
    isLossUnreported = false;
    unread.addAll(repositories.share.keySet()); // the findings went back too
    int start = log.size();
    boolean succeeded = run("volumes restore --missing", () -> new MissingVolumes(restoring(false), () -> {
      now = now.plusSeconds(60);
      return now;
    }).restore());
    var output = String.join("\n", log.subList(start, log.size()));
    boolean wasDisturbed = isDisturbed;
    for (var claim : LocalClaim.list(cluster.client)) {
      checkRestored(claim, succeeded, wasDisturbed || output.contains(claim.key() + " --from-copy="));
    }
  }

  private void checkRestored(LocalClaim claim, boolean succeeded, boolean isCopyNamed) throws InterruptedException {
    var volume = claim.volume().name();
    var data = cluster.agent(claim).home;
    var survivor = latest.get(volume);
    if (survivor == null) {
      var saved = ledger.newest(volume).map(Ledger.Entry::data).orElse("");
      assertTrue(data.equals(saved) || (!succeeded && data.isEmpty()), claim.key() + " has " + data + ", not " + saved);
      Optional.of(data).filter(text -> !text.isEmpty()).ifPresent(text -> latest.put(volume, text));
    } else if (!survivor.equals(data)) {
      assertTrue(!succeeded && isCopyNamed, claim.key() + " has \"" + data + "\", but " + survivor + " has survived");
      var location = cluster.find(volume, survivor).orElseThrow();
      while (!data(claim.key().name()).equals(survivor)) {
        assertTrue(run("volumes restore --from-copy=" + location, () -> restoring(false).adopt(claim.key(), location))
            || isDisturbed, "cannot use the copy");
        assertTrue(isDisturbed || data(claim.key().name()).equals(survivor), "the copy is not in use");
      }
    }
  }
}
