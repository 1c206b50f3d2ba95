package dev.keelson.orchestrator.operations.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.api.etcd.backup.StoreState;
import dev.keelson.base.Product;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.destination.BackupNames;
import dev.keelson.orchestrator.operations.backup.file.BackupFile;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import dev.keelson.orchestrator.operations.backup.file.BackupWriter;
import dev.keelson.orchestrator.operations.backup.file.Contents;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.s3.S3Url;
import dev.keelson.orchestrator.operations.backup.volume.VolumeSettings;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/** Writes a backup of the store and the server's files, and reads it back. */
record StoreWriter(ServerFiles files, Saver.Source source, DiskSpace space, InstantSource clock,
    Consumer<String> progress) {
  private static final String KUBE_SYSTEM = "/registry/namespaces/kube-system";

  /** Moves a verified backup to its final location, and returns that location. */
  @FunctionalInterface
  interface Committer {
    String keep(PartialBackup draft, String standardName) throws IOException;
  }

  /** Hashes the secret, keys and targets, whose change makes a new backup due; empty if they are unreadable. */
  Optional<String> fingerprint(BackupFlags targets) {
    try {
      return Optional.of(fingerprint(targets, files.requireSecret(), files.contents()));
    } catch (IOException | UserError unreadable) {
      return Optional.empty();
    }
  }

  String fingerprint(BackupFlags targets, BackupSecret secret, Contents contents) throws IOException {
    var passphrase = files.passphrase();
    return UUID.nameUUIDFromBytes(Records.encode(List.of(
        passphrase.isEmpty() ? secret.tokenId() : Files.getLastModifiedTime(passphrase.get()).toString(),
        new TreeMap<>(contents.keys()), targets.directory().location(""),
        targets.s3Folder().map(S3Url::toString).orElse("")
            + targets.volumes().map(VolumeSettings::fingerprint).orElse("")))).toString();
  }

  /**
   * Writes and verifies a backup. The keys in {@code contents} must be read before the store: a later key change is
   * then in the store, and the restored server applies it at startup.
   *
   * @param since see {@link Manifest#volumesSince}
   * @param owner see {@link Manifest#volumesOwner}
   */
  Saver.Saved write(Path directory, BackupSecret secret, Contents contents, String reason, Instant since, long owner,
      Committer committer) throws IOException, InterruptedException {
    try (var store = source.open()) {
      var manifest = manifest(store, reason, since, owner, secret, directory);
      SecretKeys.require(contents, store, files.certDir());
      try (var draft = PartialBackup.create(directory, BackupNames.prefix(manifest), space, progress)) {
        BackupWriter.write(draft, manifest, secret, contents, store::writeTo);
        try (var written = BackupFile.open(draft.file())) {
          written.unlock(secret).verify();
        } catch (UserError damaged) {
          throw new UserError("the backup that was written to " + directory + " reads back differently: check that"
              + " disk, or choose another directory", damaged);
        }
        long bytes = Files.size(draft.file());
        return new Saver.Saved(manifest, committer.keep(draft, BackupNames.of(manifest)), bytes);
      }
    }
  }

  private Manifest manifest(StoreState store, String reason, Instant since, long owner, BackupSecret secret,
      Path directory) {
    var server = store.memberName().orElseThrow(() -> new UserError("the server in " + files.dataDirectory()
        + " does not have the data of its cluster yet: wait until it is ready"));
    var storeId = Long.toHexString(store.clusterId());
    // Unlike the store's id, this differs between clusters at the same address, and survives a restore.
    var cluster = store.value(KUBE_SYSTEM).flatMap(value -> Records.decode(value, JsonNode.class))
        .map(namespace -> Namespace.of(namespace).uid()).filter(uid -> !uid.isEmpty()).orElse(storeId);
    for (Instant time = clock.instant().truncatedTo(ChronoUnit.SECONDS); ; time = time.plusSeconds(1)) {
      var manifest = new Manifest(cluster, storeId, time.toString(), store.revision(), Product.version(), server,
          reason, secret.tokenId(), since.getEpochSecond(), owner);
      var name = BackupNames.of(manifest);
      if (!Files.exists(directory.resolve(name)) && !Files.exists(directory.resolve(manualName(name)))) {
        return manifest;
      }
    }
  }

  /** Returns a variant of the name that retention never deletes. */
  static String manualName(String standardName) {
    return standardName.replace(BackupNames.SUFFIX, "-manual" + BackupNames.SUFFIX);
  }
}
