package dev.keelson.agent.volume.backup;

import dev.keelson.agent.linux.Removal;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.agent.volume.jail.WriteGuard;
import dev.keelson.orchestrator.volume.data.CheckResult;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Restores a snapshot into a temporary directory, compares the files with the snapshot's checksums, and deletes them.
 *
 * @param scratch the temporary directory, on the disk of the volumes
 */
record TestRestore(RepositoryCheck examination, Path scratch, VolumeHomes homes) {
  /** Keeps a test restore away from the disk's reserves, at which it would fail or have pods evicted. */
  private static final long MARGIN_BYTES = 640L << 20;

  /** Without room for the files, it reads all data of the repository instead. */
  CheckResult execute(String snapshot) throws IOException, InterruptedException {
    try {
      if (examination.restic().bytes(snapshot) > homes.availableBytes() - MARGIN_BYTES) {
        return readAll(snapshot);
      }
      restore(snapshot);
      return new CheckResult(List.of(snapshot), "", "", true);
    } catch (IOException failed) {
      var verdict = readAll(snapshot);
      if (verdict.intact().isEmpty()) {
        return verdict;
      }
      throw failed;
    }
  }

  private void restore(String snapshot) throws IOException, InterruptedException {
    Removal.deleteTree(scratch);
    var data = Files.createDirectories(scratch);
    try {
      examination.progress().accept("restoring");
      var _ = WriteGuard.during(data, homes.directory(), Thread.currentThread()::interrupt, () -> {
        examination.restic().extract(snapshot, data, true, done -> examination.progress().accept("restoring: " + done));
        return data;
      });
    } finally {
      Removal.deleteTree(scratch);
    }
  }

  private CheckResult readAll(String snapshot) throws IOException, InterruptedException {
    return examination.execute(List.of(snapshot), RepositoryOptions.ALL_DATA, false).verdict();
  }
}
