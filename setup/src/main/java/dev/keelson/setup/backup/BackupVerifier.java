package dev.keelson.setup.backup;

import dev.keelson.api.etcd.offline.StoppedMember;
import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.operations.backup.BackupSource;
import dev.keelson.orchestrator.operations.backup.BackupState;
import dev.keelson.orchestrator.operations.backup.DiskSpace;
import dev.keelson.orchestrator.operations.backup.TrialRestore;
import dev.keelson.orchestrator.operations.backup.destination.BackupNames;
import dev.keelson.orchestrator.operations.backup.destination.BackupTarget;
import dev.keelson.orchestrator.operations.backup.file.BackupFile;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.file.UnlockedBackup;
import dev.keelson.orchestrator.operations.backup.volume.ClusterVolumes;
import dev.keelson.orchestrator.operations.backup.volume.SavedVolumes;
import dev.keelson.orchestrator.operations.backup.volume.Verifier;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Implements {@code keelson backup verify} and {@code rehearse}. They need the cluster only for volumes, which its
 * nodes read.
 *
 * @param given the token or passphrase from the command line; without one, the server's own is used if it matches
 */
record BackupVerifier(ServerOptions.Server server, Optional<BackupSecret> given, Consumer<String> out) {
  void verify(Optional<String> location, boolean withVolumes) throws IOException, InterruptedException {
    var done = new HashSet<Manifest>();
    if (location.isPresent()) {
      verify(open(location.get()), withVolumes, done);
      return;
    }
    for (var target : new BackupLister(server, out).targets()) {
      verify(openNewest(target), withVolumes, done);
    }
  }

  /** @param done the backups whose volumes were checked already, through a copy of the file */
  private void verify(BackupFile opened, boolean withVolumes, Set<Manifest> done)
      throws IOException, InterruptedException {
    try (var backup = opened) {
      var manifest = backup.manifest();
      var secret = secret(manifest);
      var unlocked = secret.isPresent() ? Optional.of(backup.unlock(secret.get())) : Optional.<UnlockedBackup>empty();
      if (unlocked.isPresent() && unlocked.get().verifyAndFind(SavedVolumes.RECORD_PREFIX) && done.add(manifest)) {
        if (withVolumes) {
          check(manifest, restore(backup, unlocked.get()), Verifier.Depth.READ);
        } else {
          out.accept("Its volumes were not checked.");
        }
      }
      out.accept(backup.name() + " is intact: " + describe(manifest));
      out.accept(secret.isPresent() ? "It was decrypted with " + manifest.secretDescription() + "."
          : "Only its checksum was checked, and no volume. To decrypt it, give " + manifest.secretDescription()
          + " with "
              + (manifest.needsPassphrase() ? "--passphrase-file." : "--token-file."));
      if (manifest.lacksVolumes()) {
        out.accept("It is incomplete: " + Manifest.LACKS_VOLUMES_TEXT + ".");
      }
    }
  }

  void rehearse(Optional<String> location) throws IOException, InterruptedException {
    server.targets().check();
    try (var backup = location.isPresent() ? open(location.get()) : openNewest(server.targets().directory())) {
      var manifest = backup.manifest();
      var volumes = restore(backup, backup.unlock(secret(manifest).orElseThrow(backup::wrongSecretError)));
      out.accept("Restored and opened the store of " + backup.name() + ": " + describe(manifest));
      check(manifest, volumes, Verifier.Depth.RESTORE);
      long without = volumes.existing().stream()
          .filter(name -> volumes.catalog().stream().noneMatch(record -> record.volume().equals(name))).count();
      if (without > 0) {
        out.accept("It has no data for " + without + " of its " + volumes.existing().size() + " PersistentVolumes.");
      }
      if (manifest.lacksVolumes()) {
        throw new UserError(backup.name() + " can be restored, but is incomplete: " + Manifest.LACKS_VOLUMES_TEXT
            + "; take another backup, or name a complete one from \"keelson backup list\"");
      }
      var data = server.files().dataDirectory();
      var state = new BackupState(data);
      if (new StoppedMember(data).hasKeelsonStore()
          && state.latest().stream().allMatch(own -> own.manifest().cluster().equals(manifest.cluster()))) {
        state.record(new BackupState.LastRehearsal(SystemTime.CLOCK.instant().toString(), backup.name()));
      }
      out.accept("The rehearsal succeeded, and its files were deleted.");
    }
  }

  private static String describe(Manifest manifest) {
    return "revision %d of cluster %s, saved on %s at %s by Keelson %s.".formatted(manifest.revision(),
        BackupNames.cluster(manifest), manifest.server(), manifest.time(), manifest.version());
  }

  private SavedVolumes restore(BackupFile backup, UnlockedBackup unlocked) throws IOException {
    return new TrialRestore(BackupLister.DOWNLOADS, new DiskSpace(server.files().dataDirectory()))
        .run(backup, unlocked);
  }

  private void check(Manifest manifest, SavedVolumes volumes, Verifier.Depth depth) throws InterruptedException {
    if (!volumes.catalog().isEmpty()) {
      new ClusterVolumes(server.kubeconfig(), SystemTime.CLOCK, out)
          .verify(manifest, volumes, depth, server.targets().s3(), server.targets().volumeTimeout());
    }
  }

  private BackupFile open(String location) throws IOException {
    return BackupSource.open(location, server.targets().s3(), BackupLister.DOWNLOADS);
  }

  private BackupFile openNewest(BackupTarget target) throws IOException {
    var directory = server.targets().directory();
    var latest = new BackupState(server.files().dataDirectory()).latest()
        .filter(own -> own.file().equals(directory.location(BackupNames.of(own.manifest()))));
    return target.open(BackupLister.newest(target, latest.map(BackupState.VerifiedBackup::manifest),
        SystemTime.CLOCK.instant()));
  }

  private Optional<BackupSecret> secret(Manifest manifest) throws IOException {
    var files = server.files();
    if (given.isPresent() || (files.passphrase().isEmpty() && !Files.isReadable(files.certDir()))) {
      return given;
    }
    return files.secret().filter(secret -> secret.tokenId().equals(manifest.tokenId()));
  }
}
