package dev.keelson.orchestrator.operations.backup;

import dev.keelson.base.Sha256;
import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.shared.Records;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Reads and writes {@code DATA-DIR/member/backup}: the outcome of the last backups, the {@link NamedFiles}, the locks,
 * and temporary files. The directory is deleted with the member, so a new or restored member takes a backup at once.
 * Keeps no state in memory; any thread may read.
 */
public final class BackupState {
  /** This file is directly in the data directory, where it survives a repair or restore. */
  public static final String IDENTITY = "backup-identity.json";

  /** The file of earlier releases, which recorded the disk of only one directory. */
  private static final String LEGACY_DISK = "disk.json";
  private static final String ATTEMPT = "attempt.json";
  private static final String REHEARSAL = "rehearsal.json";
  private static final String INCOMPLETE = "incomplete.json";
  private static final String LAST_CHECKED = "last-checked.json";
  private static final Duration LOCK_RETRY = Duration.ofMillis(200);

  private final Path member;
  private final Path directory;

  /**
   * A backup that was verified by reading it back.
   *
   * @param fingerprint a hash of its secret, keys and targets
   */
  public record VerifiedBackup(Manifest manifest, String file, long bytes, String fingerprint) {}

  /**
   * A failed attempt with no success since.
   *
   * @param saved whether the backup is in its directory, and only its upload or the deletion of old ones failed
   */
  public record Failure(String time, String message, boolean saved) {
    public Failure {
      var _ = Instant.parse(time);
    }
  }

  /**
   * A backup after the last good one that lacks a chosen volume.
   *
   * @param distributed whether it was uploaded, and old ones were deleted
   */
  record Incomplete(VerifiedBackup backup, boolean distributed) {}

  /** A successful test restore. */
  public record LastRehearsal(String time, String file) {
    public LastRehearsal {
      var _ = Instant.parse(time);
    }
  }

  public BackupState(Path dataDirectory) {
    this.member = dataDirectory.resolve("member");
    this.directory = member.resolve("backup");
  }

  public Optional<VerifiedBackup> lastGood() {
    return read("last-good.json", VerifiedBackup.class);
  }

  /** The last good backup whose volumes were checked, while those of later ones were not. */
  Optional<VerifiedBackup> lastChecked() {
    return read(LAST_CHECKED, VerifiedBackup.class);
  }

  /** Remembers the last good backup as checked. Call it before an unchecked backup replaces that one. */
  void keepLastChecked() throws IOException {
    var good = lastGood();
    if (good.isPresent() && lastChecked().isEmpty()) {
      write(LAST_CHECKED, good.get());
    }
  }

  void clearLastChecked() throws IOException {
    Files.deleteIfExists(directory.resolve(LAST_CHECKED));
  }

  /** The last backup that is good or incomplete. */
  public Optional<VerifiedBackup> latest() {
    return incomplete().map(Incomplete::backup).or(this::lastGood);
  }

  Optional<LastRehearsal> rehearsed() {
    return read(REHEARSAL, LastRehearsal.class);
  }

  public Optional<Failure> failure() {
    return read("failure.json", Failure.class);
  }

  /** Returns the directory for temporary files. The caller must hold the lock. */
  public Path scratch() {
    return directory.resolve("scratch");
  }

  Optional<Incomplete> incomplete() {
    return read(INCOMPLETE, Incomplete.class);
  }

  /** Returns an ID unique to this server; a copy restored elsewhere gets another. The caller must hold the lock. */
  String identity() throws IOException {
    return randomId(member.resolveSibling(IDENTITY));
  }

  /**
   * Returns the ID that tags snapshots until every chosen volume has a new one, so that snapshots of killed backups can
   * be found. The ID does not survive a restore, after which the catalog lacks snapshots that later backups need.
   */
  String attemptId() throws IOException {
    createDirectory();
    return randomId(directory.resolve(ATTEMPT));
  }

  void endAttempt() throws IOException {
    Files.deleteIfExists(directory.resolve(ATTEMPT));
  }

  private String randomId(Path file) throws IOException {
    var known = read(file, String.class);
    if (known.isPresent()) {
      return known.get();
    }
    var created = HexFormat.of().toHexDigits(new SecureRandom().nextLong());
    Records.write(file, created);
    chownToServer(file);
    return created;
  }

  NamedFiles namedFiles() {
    return read("named-files.json", NamedFiles.class).orElse(NamedFiles.NONE);
  }

  void record(NamedFiles files) throws IOException {
    if (!files.equals(namedFiles())) {
      Files.createDirectories(directory);
      write("named-files.json", files);
    }
  }

  void record(VerifiedBackup good) throws IOException {
    Files.deleteIfExists(directory.resolve(INCOMPLETE));
    write("last-good.json", good);
  }

  void record(Incomplete incomplete) throws IOException {
    write(INCOMPLETE, incomplete);
  }

  void record(Failure failure) throws IOException {
    write("failure.json", failure);
  }

  public void record(LastRehearsal rehearsed) throws IOException {
    createDirectory();
    write(REHEARSAL, rehearsed);
  }

  void record(BackupDisk disk) throws IOException {
    write(diskFile(disk.directory()), disk);
    if (read(LEGACY_DISK, BackupDisk.class).filter(old -> old.directory().equals(disk.directory())).isPresent()) {
      Files.delete(directory.resolve(LEGACY_DISK));
    }
  }

  private static String diskFile(String target) {
    return "disk-" + Sha256.hex(target).substring(0, 8) + ".json";
  }

  /** Throws a UserError if the last backup in that directory is gone together with its file system. */
  void requireDisk(Path target) throws IOException {
    boolean hasLast = lastGood().map(good -> Path.of(good.file()))
        .filter(file -> target.equals(file.getParent()) && Files.exists(file)).isPresent();
    for (var name : List.of(diskFile(target.toString()), LEGACY_DISK)) {
      var disk = read(name, BackupDisk.class);
      if (!hasLast && disk.isPresent() && disk.get().isMissingFor(target)) {
        throw new UserError("the disk of the backup directory " + target + " is not mounted at "
            + disk.get().mountPoint() + ": mount it, or delete " + directory.resolve(name)
            + " to save backups without it");
      }
    }
  }

  void clearFailure() throws IOException {
    Files.deleteIfExists(directory.resolve("failure.json"));
  }

  private void createDirectory() throws IOException {
    if (!Files.isDirectory(directory)) {
      chownToServer(Files.createDirectories(directory));
    }
  }

  /** Takes a file lock, released at the latest when the process exits; empty if it stays busy until the timeout. */
  Optional<Closeable> lock(String name, Duration timeout) throws IOException, InterruptedException {
    createDirectory();
    var file = directory.resolve(name);
    var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      chownToServer(file);
      if (Wait.atMost(timeout).every(LOCK_RETRY).until(() -> tryLock(channel))) {
        return Optional.of(channel);
      }
      channel.close();
      return Optional.empty();
    } catch (IOException | InterruptedException | RuntimeException failed) {
      channel.close();
      throw failed;
    }
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException _) {
      return false;
    }
  }

  /** Gives the file to the server's user, because root may back up a server that another user runs. */
  private void chownToServer(Path file) throws IOException {
    if (!Files.getOwner(file).equals(Files.getOwner(member))) {
      Files.setOwner(file, Files.getOwner(member));
    }
  }

  private void write(String name, Object record) throws IOException {
    Records.write(directory.resolve(name), record);
    chownToServer(directory.resolve(name));
  }

  private <T> Optional<T> read(String name, Class<T> type) {
    return read(directory.resolve(name), type);
  }

  /** A damaged record counts as none, so the next backup replaces it. */
  private static <T> Optional<T> read(Path file, Class<T> type) {
    try {
      return Records.read(file, type);
    } catch (IOException damaged) {
      return Optional.empty();
    }
  }
}
