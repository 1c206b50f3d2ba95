package dev.keelson.api.etcd.offline;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.bolt.BoltReader;
import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.api.etcd.member.Identity;
import dev.keelson.raft.disk.AppliedMark;
import dev.keelson.raft.ratis.OfflineLog;
import dev.keelson.store.CommitListener;
import dev.keelson.store.HashOutcome;
import dev.keelson.store.Store;
import dev.keelson.store.StoreSettings;
import dev.keelson.store.View;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.Commit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Offline operations on the data directory of a stopped Keelson or etcd member. */
public record StoppedMember(Path dataDirectory) {
  static final Path DATABASE = Path.of("member", "snap", "db");
  private static final CommitListener NO_OP = new CommitListener() {
    @Override
    public void committed(List<Commit> commits) {}

    @Override
    public void compacted(long revision) {}

    @Override
    public void replaced(long revision, long compactedTo) {}
  };

  /**
   * Frees the disk space of deleted data.
   *
   * @param lockTimeout how long to wait for a running etcd to exit; zero waits indefinitely
   */
  public void defragment(Duration lockTimeout) throws IOException, DirectoryException {
    if (hasKeelsonStore()) {
      try (DataDirectory directory = DataDirectory.open(dataDirectory);
          Store store = open(directory)) {
        store.compactFiles();
      }
    } else {
      DatabaseRewrite.NO_CHANGES.inPlace(database(), lockTimeout);
    }
  }

  /**
   * Returns the hash of the keys, with everything that the member has applied or acknowledged.
   *
   * @param revision 0 means the newest
   * @param log the member's {@code --wal-dir}
   */
  public KeyHash hash(long revision, Optional<Path> log) throws IOException, DirectoryException {
    if (!hasKeelsonStore()) {
      new EtcdWal(log.orElse(dataDirectory.resolve("member").resolve("wal"))).requireAppliedTo(database());
      return KeyHash.of(database(), revision);
    }
    try (DataDirectory directory = DataDirectory.open(dataDirectory);
        Store store = openAndReplay(directory, log);
        View view = store.view()) {
      if (view.revision() == 1 && directory.etcdDatabase().isPresent() && KeyHash.newestRevision(database()) > 1) {
        throw new IOException("the keys of " + database() + " are not imported yet: start this member first");
      }
      return switch (view.hash(revision)) {
        case HashOutcome.Hash hash -> new KeyHash(hash.crc32c(), hash.revision(), hash.compactedTo());
        case HashOutcome.Refused(var refusal) -> throw new IOException(Errors.of(refusal).text());
      };
    }
  }

  /** Returns etcd's storage version as {@code X.Y}. 3.6 and later record it; 3.5 is recognized by its term row. */
  public String storageVersion() throws IOException {
    String[] found = {""};
    try (BoltReader database = BoltReader.open(database())) {
      database.read("meta", (name, value) -> {
        if (name.equals(Bytes.utf8("storageVersion"))) {
          found[0] = new String(value.array(), StandardCharsets.UTF_8).replaceFirst("^(\\d+\\.\\d+).*", "$1");
        } else if (name.equals(Bytes.utf8("term")) && found[0].isEmpty()) {
          found[0] = "3.5";
        }
      });
    }
    if (found[0].isEmpty()) {
      throw new IOException("missing term information: these files are from etcd 3.4 or older and cannot be migrated;"
          + " save a snapshot with that etcd, and restore it");
    }
    return found[0];
  }

  /** Sets the storage version of an etcd database. {@code version} must be empty for releases before 3.6. */
  public void migrate(Optional<String> version, Duration lockTimeout) throws IOException {
    new DatabaseRewrite(Set.of(), Map.of("storageVersion",
        version.map(text -> Bytes.wrap(text.getBytes(StandardCharsets.UTF_8))))).inPlace(database(), lockTimeout);
  }

  /** Whether the directory has a Keelson store. Otherwise, etcd's files are used. */
  public boolean hasKeelsonStore() {
    return Files.exists(dataDirectory.resolve("member").resolve("store").resolve("live"));
  }

  /** Opens the store as it was last flushed. */
  static Store open(DataDirectory directory) throws IOException {
    return Store.open(directory.store(), StoreSettings.DEFAULT, NO_OP);
  }

  /** Opens the store and replays the log. Throws if acknowledged writes may still be missing. */
  static Store openAndReplay(DataDirectory directory, Optional<Path> log) throws IOException, DirectoryException {
    Identity member = identity(directory);
    Store store = open(directory);
    try {
      new OfflineLog(log.orElse(directory.log()), member.clusterId())
          .replay(store, member.memberId(), AppliedMark.read(directory.appliedMark()));
      return store;
    } catch (IOException | RuntimeException refused) {
      store.close();
      throw refused;
    }
  }

  static Identity identity(DataDirectory directory) throws IOException, DirectoryException {
    return directory.identity()
        .orElseThrow(() -> new IOException(directory.path() + " is missing its 'identity' file"));
  }

  /**
   * Throws if the file is the {@code member/snap/db} of a Keelson member. Scripts for etcd assume that this file has
   * the member's data, but here it is only what the member was restored or migrated from.
   */
  public static void refuseImported(Path file) throws IOException {
    Path real = Files.exists(file) ? file.toRealPath() : file;
    if (real.endsWith(DATABASE) && new StoppedMember(real.resolve("../../..").normalize()).hasKeelsonStore()) {
      throw new IOException(file + " is only the database that this member started from, and has none of its later"
          + " writes: use keelson-etcdctl snapshot save, or keelson-etcdutl backup or hashkv with the data directory");
    }
  }

  /** Throws if the file is the {@code member/snap/db} of an etcd whose log may have writes that the file lacks. */
  public static void requireCurrent(Path file) throws IOException {
    refuseImported(file);
    if (Files.exists(file) && file.toRealPath().endsWith(DATABASE)) {
      new EtcdWal(file.toRealPath().resolve("../../wal").normalize()).requireAppliedTo(file);
    }
  }

  private Path database() throws IOException {
    Path file = dataDirectory.resolve(DATABASE);
    if (!Files.exists(file)) {
      throw new IOException("stat " + file + ": no such file or directory");
    }
    return file;
  }
}
