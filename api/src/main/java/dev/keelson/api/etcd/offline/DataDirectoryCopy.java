package dev.keelson.api.etcd.offline;

import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.api.etcd.member.Identity;
import dev.keelson.base.file.FileSync;
import dev.keelson.raft.disk.AppliedMark;
import dev.keelson.raft.disk.LogCopy;
import dev.keelson.raft.ratis.OfflineLog;
import dev.keelson.raft.ratis.RatisReplica;
import dev.keelson.store.Store;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.disk.PrivateFiles;
import dev.keelson.store.disk.StoreCopy;
import dev.keelson.store.disk.StoreDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/**
 * Copies a member's data for a new cluster, which starts when the copy is first used with {@code --force-new-cluster}.
 * The copy has another cluster id, so it can never join the members of the old cluster.
 *
 * @param log the {@code --wal-dir}; empty to use the data directory
 */
public record DataDirectoryCopy(Path dataDirectory, Optional<Path> log) {
  /** A running member can rename or purge a segment of its log just when the files are opened. */
  private static final int TRIES_MAX = 3;

  /**
   * Copies everything that the member has applied or acknowledged before the call. The member may run. Fails if there
   * is a copy already, and never leaves a partial copy.
   */
  public void copyFrom(Path source, Optional<Path> sourceLog) throws IOException, DirectoryException {
    requireKeelsonData(source);
    requireEmpty(dataDirectory.resolve("member"));
    for (int tries = 1; ; tries++) {
      try (DataDirectory from = DataDirectory.unlocked(source)) {
        write(from, sourceLog.orElse(from.log()));
        return;
      } catch (IOException failed) {
        if (tries == TRIES_MAX) {
          throw failed;
        }
      }
    }
  }

  private void write(DataDirectory from, Path sourceLog) throws IOException, DirectoryException {
    Identity member = StoppedMember.identity(from);
    long clusterId = new SecureRandom().nextLong();
    LogPosition applied = AppliedMark.read(from.appliedMark()).applied();
    // Open the state first, because only entries that it includes are purged from the log.
    try (StoreCopy state = StoreCopy.open(from.store());
        LogCopy entries = new OfflineLog(sourceLog, member.clusterId()).openForCopy();
        DataDirectory to = DataDirectory.open(dataDirectory)) {
      try {
        state.writeTo(to.store());
        entries.writeTo(new OfflineLog(log.orElse(to.log()), clusterId).files(), positionOf(to), applied);
        copyDatabase(from, to);
        // The last step.
        to.writeIdentity(new Identity(clusterId, member.memberId(), member.members(), member.joined()));
      } catch (IOException failed) {
        StoreDirectory.delete(RatisReplica.directory(log.orElse(to.log()), clusterId));
        StoreDirectory.delete(to.path());
        throw failed;
      }
    }
  }

  /** Opening the copy also checks that it has all its files. */
  private static LogPosition positionOf(DataDirectory copy) throws IOException {
    try (Store store = StoppedMember.open(copy)) {
      return store.applied();
    }
  }

  /** Copies etcd's database, whose keys may still have to be imported. */
  private static void copyDatabase(DataDirectory from, DataDirectory to) throws IOException {
    Optional<Path> database = from.etcdDatabase();
    if (database.isPresent()) {
      Path snapshots = to.path().resolve("snap");
      PrivateFiles.create(snapshots);
      FileSync.sync(Files.copy(database.get(), snapshots.resolve("db")));
      FileSync.sync(snapshots);
    }
  }

  private static void requireKeelsonData(Path source) throws IOException {
    if (!new StoppedMember(source).hasKeelsonStore()) {
      Path snapshots = source.resolve("member").resolve("snap");
      throw new IOException(Files.exists(snapshots)
          ? source + " was written by etcd: back it up with etcd's own etcdctl"
          : "open " + snapshots + ": no such file or directory");
    }
  }

  private static void requireEmpty(Path target) throws IOException {
    if (Files.exists(target)) {
      try (var entries = Files.list(target)) {
        List<String> names = entries.map(entry -> '"' + entry.getFileName().toString() + '"').sorted().toList();
        if (!names.isEmpty()) {
          throw new IOException("failed creating backup dir " + target + ": expected \"" + target
              + "\" to be empty, got [" + String.join(" ", names) + "]");
        }
      }
    }
  }
}
