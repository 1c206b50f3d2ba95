package dev.keelson.agent.volume.backup;

import dev.keelson.orchestrator.volume.data.Item;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The passes of one volume's backup: while its pods run, while they are paused, and afterwards. */
final class VolumeBackup {
  private final Item item;
  private final Path data;
  private final Restic restic;
  private final Clones clones;
  private final Changes changes;
  private final Consumer<String> progress;
  private final List<Restic.Snapshot> snapshots = new ArrayList<>();
  private boolean clonable;
  private Optional<Path> clone = Optional.empty();

  VolumeBackup(Item item, Path data, Restic restic, Clones clones, Changes changes, Consumer<String> progress) {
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

  void beforePause() throws IOException, InterruptedException {
    var parents = restic.existing(item.snapshots());
    if (parents.isEmpty()) {
      restic.init();
    }
    pass("backing up ", data, parents.flatMap(ids -> ids.stream().findFirst()));
    clonable = clones.arePossible(data);
  }

  void duringPause() throws IOException, InterruptedException {
    var live = snapshots.getFirst();
    if (live.complete() && changes.list(data, OutputStream.nullOutputStream()) == 0) {
      return;
    }
    clone = clonable ? clones.of(data) : Optional.empty();
    if (clone.isEmpty()) {
      // restic skips a file whose timestamps equal those in the parent, but not every write updates them.
      changes.touch(data);
      pass("backing up the last changes of ", data, Optional.of(live.id()));
      changes.touch(data); // for the next backup, whose parent this snapshot is
    }
  }

  /** Returns the snapshot that shows the volume as it was during the pause. */
  String afterPause() throws IOException, InterruptedException {
    if (clone.isPresent()) {
      pass("backing up a clone of ", clone.get(), Optional.empty());
    }
    return snapshots.getLast().id();
  }

  /** Forgets the other snapshots that this backup has saved. The next prune frees their space. */
  void keepOnly(Collection<String> good) throws IOException, InterruptedException {
    restic.forget(snapshots.stream().map(Restic.Snapshot::id).filter(id -> !good.contains(id)).toList(), false);
  }

  private void pass(String action, Path source, Optional<String> parent) throws IOException, InterruptedException {
    var title = action + item.volume();
    progress.accept(title);
    snapshots.add(restic.backup(source, parent, snapshots.isEmpty(), done -> progress.accept(title + ": " + done)));
  }
}
