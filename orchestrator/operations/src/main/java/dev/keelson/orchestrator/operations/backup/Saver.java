package dev.keelson.orchestrator.operations.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.api.etcd.backup.StoreState;
import dev.keelson.base.Causes;
import dev.keelson.base.Product;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.BackupState.Failure;
import dev.keelson.orchestrator.operations.backup.BackupState.Good;
import dev.keelson.orchestrator.operations.backup.BackupState.Incomplete;
import dev.keelson.orchestrator.operations.backup.destination.BackupNames;
import dev.keelson.orchestrator.operations.backup.destination.BackupTarget;
import dev.keelson.orchestrator.operations.backup.destination.Retention;
import dev.keelson.orchestrator.operations.backup.file.BackupFile;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import dev.keelson.orchestrator.operations.backup.file.BackupWriter;
import dev.keelson.orchestrator.operations.backup.file.Contents;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.s3.S3Url;
import dev.keelson.orchestrator.operations.backup.volume.VolumeBackups;
import dev.keelson.orchestrator.operations.backup.volume.VolumeSettings;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/** Takes backups of one server. The caller holds {@link #lock}. Bad input is a {@link UserError}. One thread. */
public final class Saver {
  private static final String KUBE_SYSTEM = "/registry/namespaces/kube-system";
  private static final String INCOMPLETE = "incomplete";

  private final ServerFiles files;
  private final Source source;
  private final DiskSpace space;
  private final InstantSource clock;
  private final Consumer<String> progress;
  private final BackupState state;
  private final Optional<VolumeBackups> volumes;

  /** Opens the state of the server's member. */
  @FunctionalInterface
  public interface Source {
    StoreState open() throws IOException, InterruptedException;
  }

  /** A backup that was read back; its location is a path or URL. */
  public record Saved(Manifest manifest, String location, long bytes) {}

  /** Keeps a draft that was read back, and returns its location. */
  @FunctionalInterface
  private interface Keeper {
    String keep(Draft draft, String standardName) throws IOException;
  }

  /** Skips volumes. If some are chosen, its backups therefore do not count as good. */
  public Saver(ServerFiles files, Source source, DiskSpace space, InstantSource clock, Consumer<String> progress) {
    this(files, source, space, clock, progress, Optional.empty());
  }

  private Saver(ServerFiles files, Source source, DiskSpace space, InstantSource clock, Consumer<String> progress,
      Optional<VolumeBackups> volumes) {
    this.volumes = volumes;
    this.files = files;
    this.source = source;
    this.space = space;
    this.clock = clock;
    this.progress = progress;
    this.state = new BackupState(files.dataDirectory());
  }

  /** A saver that backs up the chosen volumes. It does so first, so that the store has their catalog. */
  public Saver with(VolumeBackups backups) {
    return new Saver(files, source, space, clock, progress, Optional.of(backups));
  }

  /** Waits up to {@code limit} for another backup of this server. */
  public Closeable lock(Duration limit) throws IOException, InterruptedException {
    return state.lock(limit);
  }

  /**
   * Saves a backup in the directory, uploads it, deletes old ones, and records the outcome.
   *
   * @param recordsFailure false if the targets are not the server's own, so that a failure is not its problem
   */
  public Saved save(BackupFlags targets, String reason, boolean recordsFailure)
      throws IOException, InterruptedException {
    return save(targets, reason, recordsFailure, Duration.ZERO);
  }

  /** @param reuse how old the results of failed attempts may be for this one to keep them */
  Saved save(BackupFlags targets, String reason, boolean recordsFailure, Duration reuse)
      throws IOException, InterruptedException {
    Good backup;
    try {
      var _ = files.requireSecret();
      state.requireDisk(targets.directory().directory());
      var lacking = copyVolumes(targets, reuse);
      if (lacking.isPresent()) {
        throw saveIncomplete(targets, lacking.get(), recordsFailure, reuse);
      }
      backup = saveStore(targets, reason, recordsFailure);
      if (!skipsVolumes(targets)) {
        state.record(backup);
      }
    } catch (IOException | RuntimeException failed) {
      throw recordsFailure ? recorded(failed, false) : worded(failed, "");
    }
    distribute(targets, backup.manifest(), recordsFailure);
    return new Saved(backup.manifest(), backup.file(), backup.bytes());
  }

  private boolean skipsVolumes(BackupFlags targets) {
    return volumes.isEmpty() && targets.volumes().isPresent();
  }

  private Optional<String> copyVolumes(BackupFlags targets, Duration reuse) throws IOException, InterruptedException {
    var settings = targets.volumes();
    if (volumes.isEmpty() || settings.isEmpty()) {
      return Optional.empty();
    }
    var oldest = clock.instant().minus(state.failure().isPresent() ? reuse : Duration.ZERO);
    var since = state.lastGood().map(good -> good.manifest().taken()).filter(oldest::isBefore).orElse(oldest);
    return volumes.get().copy(settings.get(), owner(targets), since);
  }

  /** Neither a backup to other targets nor a cluster that was restored for a drill may delete the schedule's copies. */
  private String owner(BackupFlags targets) throws IOException {
    return UUID.nameUUIDFromBytes(Records.encode(List.of(state.identity(), targets.directory().location(""),
        targets.s3Folder().map(S3Url::toString).orElse("")))).toString();
  }

  private Good saveStore(BackupFlags targets, String reason, boolean recordsDisk)
      throws IOException, InterruptedException {
    var secret = files.requireSecret();
    var contents = files.contents();
    var fingerprint = fingerprint(targets, secret, contents);
    var directory = targets.directory().directory();
    state.requireDisk(directory);
    var saved = write(directory, secret, contents, reason, (draft, name) -> draft.keepAs(name).toString());
    if (recordsDisk) {
      state.record(BackupDisk.of(directory));
    }
    return new Good(saved.manifest(), saved.location(), saved.bytes(), fingerprint);
  }

  /** A node that is down must not stop the store's backups. But one for each retry would push the older ones out. */
  private UserError saveIncomplete(BackupFlags targets, String lacking, boolean recordsDisk, Duration reuse)
      throws IOException, InterruptedException {
    var earlier = state.incomplete().filter(last -> Files.exists(Path.of(last.backup().file()))
        && Duration.between(last.backup().manifest().taken(), clock.instant()).abs().compareTo(reuse) < 0
        && fingerprint(targets).equals(Optional.of(last.backup().fingerprint())));
    var backup = earlier.isPresent() ? earlier.get().backup() : saveStore(targets, INCOMPLETE, recordsDisk);
    if (earlier.filter(Incomplete::distributed).isEmpty()) {
      state.record(new Incomplete(backup, false));
      try {
        uploadAndPrune(targets, backup.manifest());
      } catch (IOException | UserError failed) {
        return incomplete(backup.file(), lacking + " (its upload or the deletion of old backups failed too"
            + (lacking.contains(Causes.of(failed)) ? "" : ": " + Causes.of(failed)) + ")");
      }
      state.record(new Incomplete(backup, true));
    }
    return incomplete(backup.file(), lacking);
  }

  private static UserError incomplete(String location, String lacking) {
    return new UserError("the backup " + location + " is incomplete, because it lacks the data of " + lacking);
  }

  /** Deletes old backups and uploads one that is in the directory. Can be repeated. */
  void distribute(BackupFlags targets, Manifest manifest, boolean recordsFailure) throws InterruptedException {
    try {
      uploadAndPrune(targets, manifest);
      if (!skipsVolumes(targets)) {
        state.clearFailure();
      }
    } catch (IOException | RuntimeException failed) {
      var error = worded(failed, " (the backup is in " + targets.directory().location(BackupNames.of(manifest)) + ")");
      throw recordsFailure ? recorded(error, !skipsVolumes(targets)) : error;
    }
  }

  private void uploadAndPrune(BackupFlags targets, Manifest manifest) throws IOException, InterruptedException {
    var name = BackupNames.of(manifest);
    var directory = targets.directory();
    prune(directory, manifest, targets.keep(), Optional.of(name));
    var bucket = targets.bucket(directory.directory());
    if (bucket.isPresent()) {
      bucket.get().upload(directory.directory().resolve(name), name);
      progress.accept("Uploaded and read back " + bucket.get().location(name));
      prune(bucket.get(), manifest, targets.keep(), Optional.of(name));
    }
    pruneVolumes(targets, bucket, manifest);
  }

  private int pruneVolumes(BackupFlags targets, Optional<? extends BackupTarget> bucket, Manifest own)
      throws IOException, InterruptedException {
    var settings = targets.volumes();
    if (volumes.isEmpty() || settings.isEmpty()) {
      return 0;
    }
    var retained = new ArrayList<>(new Retention(targets.directory(), own).times());
    if (retained.isEmpty()) { // the disk may not be mounted
      return 0;
    }
    if (bucket.isPresent()) {
      retained.addAll(new Retention(bucket.get(), own).times());
    }
    return volumes.get().prune(settings.get(), owner(targets), retained);
  }

  /** Saves a backup that retention leaves alone. {@code location} is a file, a directory or an {@code s3://} URL. */
  public Saved saveAs(String location, BackupFlags targets) throws IOException, InterruptedException {
    if (S3Url.isOne(location)) {
      var url = S3Url.parse(location);
      var bucket = targets.s3().target(url.parent(), state.scratch());
      if (!url.name().isEmpty() && bucket.has(url.name())) {
        throw exists(location);
      }
      return writeNamed(state.scratch().resolveSibling(""), targets, (draft, standard) -> {
        var name = url.name().isEmpty() ? kept(standard) : url.name();
        bucket.upload(draft.file(), name);
        return bucket.location(name);
      });
    }
    var path = Path.of(location).toAbsolutePath();
    boolean isDirectory = Files.isDirectory(path) || location.endsWith("/");
    if (!isDirectory && Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      throw exists(location);
    }
    return writeNamed(isDirectory ? path : path.resolveSibling(""), targets,
        (draft, standard) -> draft.keepAs(isDirectory ? kept(standard) : path.getFileName().toString()).toString());
  }

  private Saved writeNamed(Path directory, BackupFlags targets, Keeper keeper)
      throws IOException, InterruptedException {
    var secret = files.requireSecret();
    var settings = targets.volumes();
    var lacking = volumes.isEmpty() || settings.isEmpty() ? Optional.<String>empty()
        : volumes.get().copy(settings.get(), VolumeBackups.PINNED, Instant.MAX);
    var saved = write(directory, secret, files.contents(), lacking.isEmpty() ? "manual" : INCOMPLETE, keeper);
    if (lacking.isPresent()) {
      throw incomplete(saved.location(), lacking.get());
    }
    return saved;
  }

  /** Deletes old backups in the targets; returns how many. */
  public int prune(BackupFlags targets, Path scratch) throws IOException, InterruptedException {
    var own = state.incomplete().map(Incomplete::backup).or(state::lastGood).map(Good::manifest);
    if (own.isEmpty()) {
      return 0;
    }
    int deleted = prune(targets.directory(), own.get(), targets.keep(), Optional.empty());
    var bucket = targets.bucket(scratch);
    deleted += bucket.isEmpty() ? 0 : prune(bucket.get(), own.get(), targets.keep(), Optional.empty());
    return deleted + pruneVolumes(targets, bucket, own.get());
  }

  private int prune(BackupTarget target, Manifest own, int keep, Optional<String> verified) throws IOException {
    var deleted = new Retention(target, own)
        .prune(keep, verified, state.lastGood().map(good -> BackupNames.of(good.manifest())));
    deleted.forEach(location -> progress.accept("Deleted " + location));
    return deleted.size();
  }

  /** Changes when the last backup could no longer stand in for a new one; empty if that cannot be told. */
  Optional<String> fingerprint(BackupFlags targets) {
    try {
      return Optional.of(fingerprint(targets, files.requireSecret(), files.contents()));
    } catch (IOException | UserError unreadable) {
      return Optional.empty();
    }
  }

  private String fingerprint(BackupFlags targets, BackupSecret secret, Contents contents) throws IOException {
    var passphrase = files.passphrase();
    return UUID.nameUUIDFromBytes(Records.encode(List.of(
        passphrase.isEmpty() ? secret.tokenId() : Files.getLastModifiedTime(passphrase.get()).toString(),
        new TreeMap<>(contents.keys()), targets.directory().location(""),
        targets.s3Folder().map(S3Url::toString).orElse("")
            + targets.volumes().map(VolumeSettings::fingerprint).orElse("")))).toString();
  }

  /** The keys were read before the store is: a later change of them is in the store, and is applied at the start. */
  private Saved write(Path directory, BackupSecret secret, Contents contents, String reason, Keeper keeper)
      throws IOException, InterruptedException {
    try (var store = source.open()) {
      var manifest = manifest(store, reason, secret, directory);
      SecretKeys.require(contents, store, files.certDir());
      try (var draft = Draft.create(directory, BackupNames.prefix(manifest), space, progress)) {
        BackupWriter.write(draft, manifest, secret, contents, store::writeTo);
        try (var written = BackupFile.open(draft.file())) {
          written.unlock(secret).verify();
        } catch (UserError damaged) {
          throw new UserError("the backup that was written to " + directory + " reads back differently: check that"
              + " disk, or choose another directory", damaged);
        }
        long bytes = Files.size(draft.file());
        return new Saved(manifest, keeper.keep(draft, BackupNames.of(manifest)), bytes);
      }
    }
  }

  private Manifest manifest(StoreState store, String reason, BackupSecret secret, Path directory) {
    var server = store.memberName().orElseThrow(() -> new UserError("the server in " + files.dataDirectory()
        + " does not have the data of its cluster yet: wait until it is ready"));
    var storeId = Long.toHexString(store.clusterId());
    // Unlike the store's id, this differs between clusters at the same address, and survives a restore.
    var cluster = store.value(KUBE_SYSTEM).flatMap(value -> Records.decode(value, JsonNode.class))
        .map(namespace -> Namespace.of(namespace).uid()).filter(uid -> !uid.isEmpty()).orElse(storeId);
    for (Instant time = clock.instant().truncatedTo(ChronoUnit.SECONDS); ; time = time.plusSeconds(1)) {
      var manifest = new Manifest(
          cluster, storeId, time.toString(), store.revision(), Product.version(), server, reason, secret.tokenId());
      var name = BackupNames.of(manifest);
      if (!Files.exists(directory.resolve(name)) && !Files.exists(directory.resolve(kept(name)))) {
        return manifest;
      }
    }
  }

  /** A name that retention does not take for its own. */
  private static String kept(String standardName) {
    return standardName.replace(BackupNames.SUFFIX, "-manual" + BackupNames.SUFFIX);
  }

  private static UserError exists(String location) {
    return new UserError(location + " already exists: choose another name, or delete it first");
  }

  private static UserError worded(Exception failed, String addition) {
    return new UserError(Causes.of(failed) + addition, failed);
  }

  private UserError recorded(Exception failed, boolean saved) {
    var error = worded(failed, "");
    try {
      // A server that is stopped interrupts its backup, and takes it after its next start.
      if (!Thread.currentThread().isInterrupted()) {
        state.record(new Failure(clock.instant().toString(), Causes.of(failed), saved));
      }
    } catch (IOException unwritable) {
      error.addSuppressed(unwritable);
    }
    return error;
  }
}
