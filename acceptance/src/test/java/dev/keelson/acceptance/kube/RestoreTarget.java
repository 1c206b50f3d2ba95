package dev.keelson.acceptance.kube;

import dev.keelson.api.etcd.offline.Successor;
import dev.keelson.orchestrator.operations.backup.file.BackupFile;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import dev.keelson.orchestrator.operations.backup.file.Contents;
import dev.keelson.orchestrator.operations.restore.RestoredCluster;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** A server without data, for the steps of {@code keelson restore} that need neither root nor a machine. */
public record RestoreTarget(Path data, Path pki, String peerUrl) {
  /** {@code replaced} is the data directory that the server had before; it need not exist. */
  public Contents restore(Path backup, BackupSecret secret, Path replaced) throws Exception {
    try (var file = BackupFile.open(backup)) {
      var unlocked = file.unlock(secret);
      unlocked.extractStore(new Successor(data).store());
      new RestoredCluster(data).startNewCluster(List.of(peerUrl), replaced, Instant.now());
      SharedKeyFiles.install(pki, unlocked.contents().keys());
      return unlocked.contents();
    }
  }
}
