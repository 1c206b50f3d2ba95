package dev.keelson.agent.volume.backup;

import dev.keelson.orchestrator.volume.data.JobItem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs the passes of one volume's backup: while its pods run, while they are paused, and afterwards. The job's thread
 * owns it, and waits while the thread "backup pause" runs {@link #duringPause}.
 */
final class VolumeBackup {
  private final JobItem item;
  private final Path data;
  private final Restic restic;
  private final Clones clones;
  private final Changes changes;
  private final Consumer<String> progress;
  private final List<Restic.Snapshot> snapshots = new ArrayList<>();
  private boolean clonable;
  private Optional<Path> clone = Optional.empty();

  VolumeBackup(JobItem item, Path data, Restic restic, Clones clones, Changes changes, Consumer<String> progress) {
    this.item = item;
    this.data = data;
    this.restic = restic;
    this.clones = clones;
    this.changes = changes;
    this.progress = progress;
  }

  String volume() {
    return item.volume();
  }

  void beforePause(RepositoryMounts mounts, String base, Consumer<String> warn)
      throws IOException, InterruptedException {
    var present = restic.existing(item.snapshots());
    if (present.orElse(List.of()).isEmpty()) {
      mounts.require(base, item.handling().mount());
    }
    runPass("backing up ", data, present.isPresent() ? parent(present.get(), warn) : create(warn));
    clonable = clones.arePossible(data);
  }

  private Optional<String> create(Consumer<String> warn) throws IOException, InterruptedException {
    // The snapshots of other nodes may be in directories of their own, but a bucket is the same for all.
    if (!item.snapshots().isEmpty() || (restic.directory().isEmpty() && !item.handling().kept().isEmpty())) {
      throw new IOException(ResticErrors.vanished(restic.location(), item.volume()));
    }
    restic.init();
    if (!item.handling().kept().isEmpty()) {
      warn.accept(restic.location() + " was created anew, although other nodes have written snapshots to that path; if"
          + " it is a share, mount it on this node, and take another backup");
    }
    return Optional.empty();
  }

  /** Checks the repository and picks the parent snapshot. Unchecked, a new snapshot could refer to missing data. */
  private Optional<String> parent(List<String> present, Consumer<String> warn)
      throws IOException, InterruptedException {
    var result = new RepositoryCheck(restic, step -> progress.accept(step + " (" + item.volume() + ")"))
        .execute(present, item.handling().read(), !restic.isAppendOnly());
    var problem = result.verdict().problem();
    if (!result.usable()) {
      throw new IOException(problem);
    }
    if (!problem.isEmpty()) {
      warn.accept(problem + "; this backup has stored again what it needs");
    }
    return result.verdict().intact().stream().findFirst();
  }

  void duringPause() throws IOException, InterruptedException {
    var live = snapshots.getFirst();
    if (live.complete() && changes.list(data, OutputStream.nullOutputStream()) == 0) {
      return;
    }
    clone = clonable ? clones.cloneVolume(data) : Optional.empty();
    if (clone.isEmpty()) {
      // restic skips a file whose timestamps equal those in the parent, but not every write updates them.
      changes.touch(data);
      runPass("backing up the last changes of ", data, Optional.of(live.id()));
      changes.touch(data); // for the next backup, whose parent this snapshot is
    }
  }

  /** Returns the snapshot that shows the volume as it was during the pause. */
  Restic.Snapshot afterPause() throws IOException, InterruptedException {
    if (clone.isPresent()) {
      runPass("backing up a clone of ", clone.get(), Optional.empty());
    }
    return snapshots.getLast();
  }

  /**
   * Forgets the other snapshots that this backup has saved and, if it has succeeded, those of killed backups before it.
   * The next prune frees their space. In an append-only repository, the server does that.
   */
  void keepOnly(Collection<String> good) throws IOException, InterruptedException {
    if (restic.isAppendOnly()) {
      return;
    }
    var attempt = item.handling().attempt();
    var saved = good.isEmpty() || attempt.isEmpty() ? snapshots.stream().map(Restic.Snapshot::id).toList()
        : restic.snapshotsOfAttempt(attempt);
    var others = saved.stream().filter(id -> good.stream().noneMatch(id::startsWith)).toList();
    restic.forget(item.handling().withoutKept(others), false);
  }

  private void runPass(String action, Path source, Optional<String> parent) throws IOException, InterruptedException {
    var title = action + item.volume();
    progress.accept(title);
    snapshots.add(restic.backup(source, parent, snapshots.isEmpty(), item.handling().attempt(),
        done -> progress.accept(title + ": " + done)));
  }
}
