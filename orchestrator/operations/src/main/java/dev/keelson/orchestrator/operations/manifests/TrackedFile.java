package dev.keelson.orchestrator.operations.manifests;

import dev.keelson.base.Causes;
import dev.keelson.orchestrator.client.apply.ObjectId;
import dev.keelson.orchestrator.operations.manifests.FileState.Phase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks one path of the directory for as long as the scans find it unchanged. In each pass, the worker "manifests"
 * calls {@link #claim}, {@link #apply} and {@link #prune}, in this order.
 */
final class TrackedFile {
  sealed interface Presence {}

  record Present(FileStamp stamp) implements Presence {}

  enum Absent implements Presence {
    /** The last two scans differ, or the directory cannot be read. Its inventory is left alone. */
    UNKNOWN,
    SKIPPED,
    REMOVED
  }

  private final String path;
  private final Presence presence;
  private final Instant since;
  private @Nullable ManifestSync sync;
  private FileState state;
  /** Set while the steps of a pass succeed. */
  private boolean proceeds;
  private boolean awaitsPruning;

  TrackedFile(String path, Presence presence, Instant since) {
    this.path = path;
    this.presence = presence;
    this.since = since;
    this.state = new FileState(path, Phase.PENDING, "");
  }

  String path() {
    return path;
  }

  Presence presence() {
    return presence;
  }

  boolean hasFailed() {
    return state.phase() == Phase.FAILED;
  }

  boolean isRead() {
    return sync != null;
  }

  boolean mentions(ObjectId id) {
    return sync != null && sync.mentions(id);
  }

  /** Whether another pass is needed even if nothing changes. */
  boolean isUnfinished() {
    return awaitsPruning || (sync == null ? hasFailed() : !sync.isBroken() && (hasFailed() || sync.isUnfinished()));
  }

  /** Whether the delay for pruning or for reporting a failure may still be running. */
  boolean isRecent(Instant now) {
    return !isOlderThan(Limits.PRUNE_DELAY, now);
  }

  /** Uses the absolute difference, so that a clock that was set back does not delay the file. */
  private boolean isOlderThan(Duration age, Instant now) {
    return Duration.between(since, now).abs().compareTo(age) >= 0;
  }

  void claim(Pass pass) {
    proceeds = true;
    awaitsPruning = false;
    attempt(() -> {
      if (presence instanceof Present(var stamp)) {
        sync = sync == null ? new ManifestSync(path, ManifestFile.read(stamp, pass.open())) : sync;
        sync.claim(pass);
      } else if (presence == Absent.UNKNOWN) {
        state = new FileState(path, Phase.PENDING, "it is being changed, or cannot be read");
      } else {
        var copy = pass.copies().own(path);
        pass.copies().write(copy.with(copy.modified(), ManifestSync.held(copy)));
        state = presence == Absent.SKIPPED
            ? new FileState(path, Phase.SKIPPED, "it has a .skip file, so it is neither applied nor pruned")
            : new FileState(path, Phase.PENDING, "it was removed");
      }
    });
  }

  void apply(Pass pass) {
    attempt(() -> state = sync == null ? state : sync.apply(pass));
  }

  /** A file with any failure prunes nothing: it may be incomplete, or its replacement of an object may be missing. */
  void prune(Pass pass, Pruning pruning, Duration delay) {
    var copy = pass.copies().own(path);
    if ((sync == null && presence != Absent.REMOVED) || hasFailed() || copy.desired().size() == copy.objects().size()) {
      return;
    }
    awaitsPruning = true;
    if (isOlderThan(delay, pass.clock().instant())) {
      attempt(() -> {
        var problems = pruning.run(path);
        awaitsPruning = !problems.isEmpty();
        state = problems.isEmpty() ? state : new FileState(path, Phase.FAILED, ManifestSync.summarize(problems));
      });
    }
  }

  /** Empty for a file that was removed and is pruned. */
  Optional<FileState> state(Instant now) {
    if (presence == Absent.REMOVED && !isUnfinished()) {
      return Optional.empty();
    }
    boolean mayBeTransient = (hasFailed() || state.phase() == Phase.CONFLICT) && isUnfinished()
        && !isOlderThan(Limits.REPORT_DELAY, now);
    return Optional.of(mayBeTransient ? new FileState(path, Phase.PENDING, state.message()) : state);
  }

  private interface Step {
    void run() throws IOException;
  }

  private void attempt(Step step) {
    try {
      if (proceeds) {
        step.run();
      }
    } catch (IOException | RuntimeException failed) {
      proceeds = false;
      state = new FileState(path, Phase.FAILED, Causes.of(failed));
    }
  }
}
