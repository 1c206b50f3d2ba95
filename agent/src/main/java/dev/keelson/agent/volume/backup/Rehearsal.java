package dev.keelson.agent.volume.backup;

import dev.keelson.agent.linux.Removal;
import dev.keelson.agent.volume.home.Homes;
import dev.keelson.agent.volume.jail.WriteGuard;
import dev.keelson.orchestrator.volume.data.Handling;
import dev.keelson.orchestrator.volume.data.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Restores a snapshot into a temporary directory, compares the files with the snapshot's checksums, and deletes them.
 *
 * @param scratch the temporary directory, on the disk of the volumes
 */
record Rehearsal(Examination examination, Path scratch, Homes homes) {
  /** Keeps a test restore away from the disk's reserves, at which it would fail or have pods evicted. */
  private static final long MARGIN_BYTES = 640L << 20;

  /** Without room for the files, it reads all data of the repository instead. */
  Verdict of(String snapshot) throws IOException, InterruptedException {
    try {
      if (examination.restic().bytes(snapshot) > homes.room() - MARGIN_BYTES) {
        return readAll(snapshot);
      }
      restore(snapshot);
      return new Verdict(List.of(snapshot), "", "", true);
    } catch (IOException failed) {
      var verdict = readAll(snapshot);
      if (verdict.intact().isEmpty()) {
        return verdict;
      }
      throw failed;
    }
  }

  private void restore(String snapshot) throws IOException, InterruptedException {
    Removal.tree(scratch);
    var data = Files.createDirectories(scratch);
    try {
      examination.progress().accept("restoring");
      var _ = WriteGuard.during(data, homes.directory(), Thread.currentThread()::interrupt, () -> {
        examination.restic().extract(snapshot, data, true, done -> examination.progress().accept("restoring: " + done));
        return data;
      });
    } finally {
      Removal.tree(scratch);
    }
  }

  private Verdict readAll(String snapshot) throws IOException, InterruptedException {
    return examination.of(List.of(snapshot), Handling.ALL_DATA, false).verdict();
  }
}
