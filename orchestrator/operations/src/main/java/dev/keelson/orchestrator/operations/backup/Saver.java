package dev.keelson.orchestrator.operations.backup;

import dev.keelson.api.etcd.backup.StoreState;
import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.BackupState.Failure;
import dev.keelson.orchestrator.operations.backup.BackupState.Incomplete;
import dev.keelson.orchestrator.operations.backup.BackupState.VerifiedBackup;
import dev.keelson.orchestrator.operations.backup.SavePlan.Step;
import dev.keelson.orchestrator.operations.backup.destination.BackupNames;
import dev.keelson.orchestrator.operations.backup.destination.BackupTarget;
import dev.keelson.orchestrator.operations.backup.destination.Moment;
import dev.keelson.orchestrator.operations.backup.destination.Retention;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.s3.S3Url;
import dev.keelson.orchestrator.operations.backup.volume.VolumeBackups;
import dev.keelson.orchestrator.operations.backup.volume.VolumeBackups.CheckResult;
import dev.keelson.orchestrator.operations.shared.Records;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Takes backups of one server, by carrying out the steps of a {@link SavePlan}. The caller holds {@link #lock}. Bad
 * input is a {@link UserError}. An instance is used by one thread: the worker "backup", or a command's main thread.
 */
public final class Saver {
  /** How long the store's backup waits for volumes. */
  static final Duration INTERIM_AFTER = Duration.ofMinutes(10);

  private final StoreWriter writer;
  private final Optional<VolumeBackups> volumes;
  private final Duration interimAfter;
  private final BackupState state;
  private final BackupLocks locks;

  /** Opens the state of the server's member. */
  @FunctionalInterface
  public interface Source {
    StoreState open() throws IOException, InterruptedException;
  }

  /** A backup that was read back; its location is a path or URL. */
  public record Saved(Manifest manifest, String location, long bytes) {}

  /**
   * The parameters of one backup.
   *
   * @param asConfigured whether the targets are the server's own; only then is the outcome recorded as its status
   * @param interval the backup interval; zero for a manual backup
   */
  private record SaveRequest(BackupFlags targets, boolean asConfigured, Duration interval) {}

  /** Creates a saver that skips volumes. If any are chosen, its backups do not count as good. */
  public Saver(ServerFiles files, Source source, DiskSpace space, InstantSource clock, Consumer<String> progress) {
    this(new StoreWriter(files, source, space, clock, progress), Optional.empty(), INTERIM_AFTER);
  }

  private Saver(StoreWriter writer, Optional<VolumeBackups> volumes, Duration interimAfter) {
    this.writer = writer;
    this.volumes = volumes;
    this.interimAfter = interimAfter;
    this.state = new BackupState(writer.files().dataDirectory());
    this.locks = new BackupLocks(state);
  }

  /** Returns a saver that also backs up the chosen volumes. */
  public Saver with(VolumeBackups backups) {
    return with(backups, INTERIM_AFTER);
  }

  Saver with(VolumeBackups backups, Duration wait) {
    return new Saver(writer, Optional.of(backups), wait);
  }

  /** Takes the lock, and throws if another backup of this server holds it until the timeout. */
  public Closeable lock(Duration timeout) throws IOException, InterruptedException {
    return locks.acquire(volumes.isPresent(), timeout).orElseThrow(BackupLocks::busy);
  }

  /** Takes the lock; empty if another backup holds it longer than the store's backup may wait. */
  Optional<Closeable> tryLock() throws IOException, InterruptedException {
    return locks.acquire(volumes.isPresent(), interimAfter);
  }

  /**
   * Saves a backup in the directory, uploads it, deletes old ones, and records the outcome.
   *
   * @param asConfigured whether the targets are the server's own; only then is a failure recorded as its status
   */
  public Saved save(BackupFlags targets, String reason, boolean asConfigured) throws InterruptedException {
    return save(targets, reason, asConfigured, Duration.ZERO);
  }

  /**
   * @param interval the backup interval; zero for a manual backup
   */
  Saved save(BackupFlags targets, String reason, boolean asConfigured, Duration interval) throws InterruptedException {
    var plan = plan(targets, reason, interval);
    return run(plan, plan.first(writer.clock().instant()), new SaveRequest(targets, asConfigured, interval));
  }

  /** Repeats the upload of the last good backup, and the deletion of old ones. */
  void distribute(BackupFlags targets, VerifiedBackup backup, Duration interval) throws InterruptedException {
    var _ = run(plan(targets, backup.manifest().reason(), interval),
        new SavePlan.Distribute(backup, new SavePlan.Complete()), new SaveRequest(targets, true, interval));
  }

  private SavePlan plan(BackupFlags targets, String reason, Duration interval) {
    var chosen = volumes.isPresent() ? SavePlan.Volumes.INCLUDED : SavePlan.Volumes.SKIPPED;
    return new SavePlan(targets.volumes().isEmpty() ? SavePlan.Volumes.NONE_CHOSEN : chosen, reason, interval,
        state.lastGood(), state.failure().isPresent());
  }

  private Saved run(SavePlan plan, Step first, SaveRequest request) throws InterruptedException {
    var began = first instanceof SavePlan.CopyVolumes copying ? copying.since().time() : Instant.EPOCH;
    for (var step = first; ; ) {
      try {
        switch (step) {
          case SavePlan.CopyVolumes(var since) -> step = plan.afterVolumes(copyVolumes(request, since),
              reusableIncomplete(request.targets()), writer.clock().instant());
          case SavePlan.SaveStore(var reason, var coverage) ->
              step = new SavePlan.Distribute(saveStore(request.targets(), reason, began), coverage);
          case SavePlan.Distribute due -> step = SavePlan.afterDistribution(due, distribute(request, due));
          case SavePlan.Succeed(var backup, var endsFailure) -> {
            if (endsFailure && request.asConfigured()) {
              state.clearFailure();
            }
            return new Saved(backup.manifest(), backup.file(), backup.bytes());
          }
          case SavePlan.Fail(var message, var _) -> throw new UserError(message);
        }
      } catch (IOException | RuntimeException failed) {
        throw recordFailure(failed, request, step instanceof SavePlan.Fail fail && fail.saved());
      }
    }
  }

  private UserError recordFailure(Exception failed, SaveRequest request, boolean saved) {
    var error = new UserError(Causes.of(failed), failed);
    try {
      // A server that is stopped interrupts its backup, and takes it after its next start.
      if (request.asConfigured() && !Thread.currentThread().isInterrupted()) {
        state.record(new Failure(writer.clock().instant().toString(), Causes.of(failed), saved));
      }
    } catch (IOException unwritable) {
      error.addSuppressed(unwritable);
    }
    return error;
  }

  private Optional<String> copyVolumes(SaveRequest request, Moment since) throws IOException, InterruptedException {
    var targets = request.targets();
    var _ = writer.files().requireSecret();
    state.requireDisk(targets.directory().directory());
    return copyAndWait(targets, owner(targets), since, request.interval(), () -> saveInterim(targets, since.time()));
  }

  private Optional<String> copyAndWait(BackupFlags targets, String owner, Moment since, Duration interval,
      VolumeWait.Task interim) throws IOException, InterruptedException {
    var round = new VolumeBackups.CopyRequest(owner, state.attemptId(), since);
    var lacking = VolumeWait.beforeBackup(locks, interimAfter, interval, interim)
        .await(() -> volumes.orElseThrow().copy(targets.volumes().orElseThrow(), round));
    if (lacking.isEmpty()) {
      state.endAttempt();
    }
    return lacking;
  }

  /**
   * Returns the ID that owns the volume copies. It depends on the server and the targets, so that neither a backup to
   * other targets nor a cluster restored for a drill deletes the schedule's copies.
   */
  private String owner(BackupFlags targets) throws IOException {
    return UUID.nameUUIDFromBytes(Records.encode(List.of(state.identity(), targets.directory().location(""),
        targets.s3Folder().map(S3Url::toString).orElse("")))).toString();
  }

  private Optional<Incomplete> reusableIncomplete(BackupFlags targets) {
    return state.incomplete().filter(last -> Files.exists(Path.of(last.backup().file()))
        && fingerprint(targets).equals(Optional.of(last.backup().fingerprint())));
  }

  Optional<String> fingerprint(BackupFlags targets) {
    return writer.fingerprint(targets);
  }

  private VerifiedBackup saveStore(BackupFlags targets, String reason, Instant since) throws IOException,
      InterruptedException {
    var secret = writer.files().requireSecret();
    var contents = writer.files().contents();
    var fingerprint = writer.fingerprint(targets, secret, contents);
    var directory = targets.directory().directory();
    state.requireDisk(directory);
    long owner = since.equals(Instant.EPOCH) ? 0 : Manifest.ownerId(owner(targets));
    var saved =
        writer.write(directory, secret, contents, reason, since, owner, (draft, name) -> draft.commitAs(name)
            .toString());
    state.record(BackupDisk.of(directory));
    return new VerifiedBackup(saved.manifest(), saved.location(), saved.bytes(), fingerprint);
  }

  /** Saves and uploads the store while volumes take long. The caller does not hold the store's lock. */
  void saveInterim(BackupFlags targets) throws InterruptedException {
    saveInterim(targets, Instant.EPOCH);
  }

  private void saveInterim(BackupFlags targets, Instant since) throws InterruptedException {
    try (Closeable _ = locks::unlockStore) {
      locks.lockStore();
      var backup = saveStore(targets, Manifest.INTERIM, since);
      writer.progress().accept("The volumes take long, so the store was saved meanwhile in " + backup.file());
      try {
        upload(targets, backup.manifest());
        pruneBucket(targets, backup.manifest());
      } finally {
        pruneDirectory(targets, backup.manifest());
      }
    } catch (IOException | UserError failed) {
      writer.progress().accept("Failed to save the store while the volumes take long: " + Causes.of(failed));
    }
  }

  /** A backup counts as good, and replaces older ones, only after its volumes were checked. */
  private SavePlan.Distribution distribute(SaveRequest request, SavePlan.Distribute step) throws InterruptedException {
    var manifest = step.backup().manifest();
    var loss = Optional.<SavePlan.Distribution>empty();
    try {
      var checked = uploadAndCheck(request, step);
      loss = checked.loss().map(SavePlan.FoundLoss::new);
      if (loss.isEmpty()) {
        record(step, false);
        if (step.coverage() instanceof SavePlan.Complete) {
          state.clearLastChecked();
        }
      } else if (step.coverage() instanceof SavePlan.Complete) {
        state.record(new Incomplete(step.backup(), true));
      }
      // Retries that each find a loss must not fill the disk. The last good backup stays in any case.
      if (loss.isEmpty() || state.failure().isPresent()) {
        pruneDirectory(request.targets(), manifest);
        pruneBucket(request.targets(), manifest);
        var _ = pruneVolumes(request, manifest, checked);
      }
      if (step.coverage() instanceof SavePlan.Lacking) {
        record(step, true);
      }
      return loss.orElse(new SavePlan.Distributed());
    } catch (IOException | RuntimeException failed) {
      return loss.orElse(new SavePlan.NotDistributed(Causes.of(failed)));
    }
  }

  private CheckResult uploadAndCheck(SaveRequest request, SavePlan.Distribute step) throws IOException,
      InterruptedException {
    var manifest = step.backup().manifest();
    try {
      upload(request.targets(), manifest);
      return checkVolumes(request, manifest);
    } catch (IOException | RuntimeException failed) {
      // The schedule repeats only this step, and the directory must not fill up while the bucket is unreachable.
      if (request.targets().volumes().isPresent() && step.coverage() instanceof SavePlan.Complete) {
        state.keepLastChecked();
      }
      record(step, false);
      pruneDirectory(request.targets(), manifest);
      throw failed;
    }
  }

  private void record(SavePlan.Distribute step, boolean isDistributed) throws IOException {
    switch (step.coverage()) {
      case SavePlan.Complete _ -> state.record(step.backup());
      case SavePlan.Lacking _ -> state.record(new Incomplete(step.backup(), isDistributed));
      case SavePlan.StoreOnly _ -> { }
    }
  }

  private void upload(BackupFlags targets, Manifest manifest) throws IOException {
    var name = BackupNames.of(manifest);
    var directory = targets.directory().directory();
    var bucket = targets.bucket(directory);
    if (bucket.isPresent()) {
      bucket.get().upload(directory.resolve(name), name);
      writer.progress().accept("Uploaded and read back " + bucket.get().location(name));
    }
  }

  private void pruneDirectory(BackupFlags targets, Manifest verified) throws IOException {
    var _ = prune(targets.directory(), verified, targets.keep(), Optional.of(BackupNames.of(verified)));
  }

  private void pruneBucket(BackupFlags targets, Manifest verified) throws IOException {
    var bucket = targets.bucket(targets.directory().directory());
    if (bucket.isPresent()) {
      var _ = prune(bucket.get(), verified, targets.keep(), Optional.of(BackupNames.of(verified)));
    }
  }

  private CheckResult checkVolumes(SaveRequest request, Manifest own) throws IOException, InterruptedException {
    var series = series(request, own);
    return series.isEmpty() ? CheckResult.NOTHING : afterBackup(request, own)
        .await(() -> volumes.orElseThrow().check(request.targets().volumes().orElseThrow(), series.get()));
  }

  private int pruneVolumes(SaveRequest request, Manifest own, CheckResult checked) throws IOException,
      InterruptedException {
    var series = series(request, own);
    return series.isEmpty() ? 0 : afterBackup(request, own)
        .await(() -> volumes.orElseThrow().prune(request.targets().volumes().orElseThrow(), series.get(), checked));
  }

  private VolumeWait afterBackup(SaveRequest request, Manifest own) {
    return VolumeWait.afterBackup(locks, request.interval(),
        () -> saveInterim(request.targets(), Instant.ofEpochSecond(own.volumesSince())));
  }

  /** Returns the retained backups whose volume copies must stay; empty if volumes must not be checked or pruned. */
  private Optional<VolumeBackups.Series> series(SaveRequest request, Manifest own) throws IOException {
    var targets = request.targets();
    if (volumes.isEmpty() || targets.volumes().isEmpty()) {
      return Optional.empty();
    }
    var retained = new ArrayList<>(new Retention(targets.directory(), own).moments());
    if (retained.isEmpty()) { // the disk may not be mounted
      return Optional.empty();
    }
    var bucket = targets.bucket(targets.directory().directory());
    if (bucket.isPresent()) {
      retained.addAll(new Retention(bucket.get(), own).moments());
    }
    return Optional.of(new VolumeBackups.Series(owner(targets), retained, request.interval()));
  }

  /** Saves a backup that retention never deletes. {@code location} is a file, a directory or an {@code s3://} URL. */
  public Saved saveAs(String location, BackupFlags targets) throws IOException, InterruptedException {
    if (S3Url.isS3Url(location)) {
      var url = S3Url.parse(location);
      var bucket = targets.s3().target(url.parent(), state.scratch());
      if (!url.name().isEmpty() && bucket.has(url.name())) {
        throw exists(location);
      }
      return writeNamed(state.scratch().resolveSibling(""), targets, (draft, standard) -> {
        var name = url.name().isEmpty() ? StoreWriter.manualName(standard) : url.name();
        bucket.upload(draft.file(), name);
        return bucket.location(name);
      });
    }
    var path = Path.of(location).toAbsolutePath();
    boolean isDirectory = Files.isDirectory(path) || location.endsWith("/");
    if (!isDirectory && Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      throw exists(location);
    }
    return writeNamed(isDirectory ? path : path.resolveSibling(""), targets, (draft, standard) ->
        draft.commitAs(isDirectory ? StoreWriter.manualName(standard) : path.getFileName().toString()).toString());
  }

  private Saved writeNamed(Path directory, BackupFlags targets, StoreWriter.Committer keeper)
      throws IOException, InterruptedException {
    var secret = writer.files().requireSecret();
    boolean copies = volumes.isPresent() && targets.volumes().isPresent();
    var began = copies ? writer.clock().instant() : Instant.EPOCH;
    // The schedule, if there is one, saves the store meanwhile.
    var lacking = copies ? copyAndWait(targets, VolumeBackups.PINNED, Moment.END, Duration.ZERO, () -> { })
        : Optional.<String>empty();
    var saved = writer.write(directory, secret, writer.files().contents(),
        lacking.isEmpty() ? "manual" : Manifest.INCOMPLETE, began, copies ? Manifest.ownerId(VolumeBackups.PINNED) : 0,
        keeper);
    if (lacking.isPresent()) {
      throw new UserError(SavePlan.incomplete(saved.location(), lacking.get()));
    }
    return saved;
  }

  /** Deletes old backups in the targets; returns how many. */
  public int prune(BackupFlags targets, Path scratch) throws IOException, InterruptedException {
    var own = state.latest().map(VerifiedBackup::manifest);
    if (own.isEmpty()) {
      return 0;
    }
    var request = new SaveRequest(targets, false, Duration.ZERO);
    var checked = checkVolumes(request, own.get());
    if (checked.loss().isPresent()) {
      throw new UserError(checked.loss().get() + " (take another backup)");
    }
    int deleted = prune(targets.directory(), own.get(), targets.keep(), Optional.empty());
    var bucket = targets.bucket(scratch);
    if (bucket.isPresent()) {
      deleted += prune(bucket.get(), own.get(), targets.keep(), Optional.empty());
    }
    return deleted + pruneVolumes(request, own.get(), checked);
  }

  private int prune(BackupTarget target, Manifest own, int keep, Optional<String> verified) throws IOException {
    var complete = Stream.concat(state.lastGood().stream(), state.lastChecked().stream())
        .map(good -> BackupNames.of(good.manifest())).toList();
    var deleted = new Retention(target, own).prune(keep, verified, complete);
    deleted.forEach(backup -> writer.progress().accept("Deleted " + target.location(BackupNames.of(backup))));
    return deleted.size();
  }

  private static UserError exists(String location) {
    return new UserError(location + " already exists: choose another name, or delete it first");
  }
}
