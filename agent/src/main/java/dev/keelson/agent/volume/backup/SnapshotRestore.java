package dev.keelson.agent.volume.backup;

import dev.keelson.orchestrator.volume.data.LostSnapshots;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Restores a snapshot, and distinguishes a damaged repository from other failures. It repairs nothing. */
record SnapshotRestore(Restic restic, Consumer<String> progress) {
  /** Restores the first of the snapshots that exists, and returns its id. May throw {@link SnapshotLost}. */
  String restoreFirst(List<String> candidates, Path data) throws IOException, InterruptedException {
    var present = restic.existing(candidates);
    if (present.orElse(List.of()).isEmpty()) {
      var message = restic.location()
          + " has none of the volume's snapshots; copy the repository there, or set --backup-volumes-repository";
      // An absent repository may only be unmounted, or on another node.
      throw present.isEmpty() ? new IOException(message)
          : new SnapshotLost(message, new LostSnapshots(candidates, "", ""));
    }
    var id = present.orElseThrow().getFirst();
    try {
      restic.extract(id, data, false, progress);
      return id;
    } catch (ResticErrors.Unexplained failed) {
      var loss = loss(id, failed);
      throw loss.isPresent() ? new SnapshotLost(loss.get().problem(), loss.get()) : failed;
    }
  }

  /** Checks whether the snapshot is damaged. Reads no data, since the user is waiting; the next backup does that. */
  private Optional<LostSnapshots> loss(String id, ResticErrors.Unexplained failed) throws InterruptedException {
    if (!failed.corruption.isEmpty()) {
      return Optional.of(new LostSnapshots(List.of(id), RepositoryCheck.damage(restic, failed.corruption)
          + RepositoryCheck.REMEDY,
          RepositoryOptions.ALL_DATA));
    }
    try {
      // restic reports a missing file like a lost mount or connection, so only a check can tell.
      var verdict = new RepositoryCheck(restic, progress).execute(List.of(id), "", false).verdict();
      return verdict.intact().isEmpty()
          ? Optional.of(new LostSnapshots(List.of(id), verdict.problem(), verdict.reread())) : Optional.empty();
    } catch (IOException unchecked) {
      failed.addSuppressed(unchecked);
      return Optional.empty();
    }
  }
}
