package dev.keelson.api.etcd.local;

import dev.keelson.api.etcd.corruption.CorruptionCheck;
import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.api.etcd.member.Identity;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.file.FileSync;
import dev.keelson.store.disk.PrivateFiles;
import dev.keelson.store.model.DamagedData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/**
 * The files of a member that a new one replaces in the same data directory. The damaged files are only renamed, within
 * {@code member} and the log directory, because each of these may be a disk of its own.
 *
 * @param logDirectory {@code --wal-dir}, or empty
 */
public record DamagedMember(Path dataDirectory, String logDirectory) {
  /** The same prefix as for the files that a restore moves aside, so {@code keelson reset} deletes both kinds. */
  private static final String COPY_PREFIX = "replaced-";
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Whether a member has failed because its store or log is damaged. */
  public static boolean isDamage(Throwable failure) {
    return DamagedData.isCauseOf(failure);
  }

  /** Whether a failure message says that the member's files are intact, but its keys differ from the majority's. */
  public static boolean hasWrongKeys(String damage) {
    return damage.contains(CorruptionCheck.INCONSISTENT);
  }

  public Identity identity() throws DirectoryException {
    return unlocked().identity().orElseThrow(() -> new DirectoryException("the data directory " + dataDirectory
        + " has no member/identity file; restore the file, or replace this member"));
  }

  /** Returns the peer URLs that the other members had when this one was created. */
  public List<String> initialPeers() throws DirectoryException {
    var identity = identity();
    return identity.members().stream().filter(member -> member.id() != identity.memberId())
        .flatMap(member -> member.peerUrls().stream()).toList();
  }

  /** Returns the directories with the files of replaced members, the oldest first. */
  public List<Path> copies() throws IOException {
    try (var entries = Files.list(unlocked().path())) {
      return entries.filter(entry -> entry.getFileName().toString().startsWith(COPY_PREFIX)).sorted().toList();
    }
  }

  /** Returns a name that none of the {@link #copies} has. */
  public String nextCopyName(Instant now) {
    var name = COPY_PREFIX + STAMP.format(now);
    return Files.exists(unlocked().path().resolve(name)) ? nextCopyName(now.plusSeconds(1)) : name;
  }

  /** Returns the disk space that would remain after creating a second store of the same size. */
  public long spareBytes() throws IOException {
    long free = Files.getFileStore(unlocked().path()).getUsableSpace();
    if (Files.notExists(unlocked().store())) {
      return free; // the operator has deleted it
    }
    try (var files = Files.walk(unlocked().store())) {
      return free - files.mapToLong(file -> file.toFile().length()).sum();
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    }
  }

  /**
   * Moves store and log to {@code copy}, and gives the directory the identity of {@code memberId}. Can be repeated
   * until that member starts.
   *
   * @param locked the data directory
   */
  public void replace(DataDirectory locked, String copy, long memberId, List<LocalMember> members)
      throws DirectoryException, IOException {
    var member = locked.path();
    moveInto(member, copy, List.of(locked.appliedMark()));
    // The identity changes first: without its data, a cluster's first member would found a second cluster.
    var old = identity();
    if (old.memberId() != memberId) {
      AtomicFile.at(member.resolve(copy).resolve("identity")).write(Files.readAllBytes(member.resolve("identity")));
      locked.writeIdentity(NewMember.identity(old.clusterId(), memberId, members));
    }
    moveInto(member, copy,
        List.of(member.resolve("snap"), locked.store(), locked.checkpoints(), locked.log()));
    if (!logDirectory.isEmpty()) {
      var log = Path.of(logDirectory);
      moveInto(log, copy, List.of(log.resolve("ratis"), log.resolve("member")));
    }
  }

  private static void moveInto(Path parent, String copy, List<Path> entries) throws IOException {
    var target = parent.resolve(copy);
    PrivateFiles.create(target);
    for (var entry : entries) {
      if (Files.exists(entry)) {
        Files.move(entry, target.resolve(entry.getFileName()), StandardCopyOption.ATOMIC_MOVE);
      }
    }
    FileSync.sync(target);
    FileSync.sync(parent);
  }

  private DataDirectory unlocked() {
    return DataDirectory.unlocked(dataDirectory);
  }
}
