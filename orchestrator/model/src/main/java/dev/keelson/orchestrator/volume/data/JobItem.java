package dev.keelson.orchestrator.volume.data;

import static java.util.Objects.requireNonNullElse;

import java.util.List;

/**
 * A volume in a job.
 *
 * @param volume the name of the PersistentVolume
 * @param origin the PersistentVolume whose repository is used
 * @param snapshots the parent of a backup, the candidates of a restore, or those to check or forget
 * @param replicated whether the job creates a copy that will be replicated, which needs a disk image
 */
public record JobItem(String volume, long bytes, boolean sized, String origin, String password, List<String> snapshots,
    RepositoryOptions handling, boolean replicated) {
  public JobItem {
    handling = requireNonNullElse(handling, RepositoryOptions.NONE);
  }

  public JobItem(String volume, long bytes, boolean sized, String origin, String password, List<String> snapshots) {
    this(volume, bytes, sized, origin, password, snapshots, RepositoryOptions.NONE, false);
  }

  public JobItem with(RepositoryOptions newHandling) {
    return new JobItem(volume, bytes, sized, origin, password, snapshots, newHandling, replicated);
  }

  /** The name of the repository below {@link Repository#base}. */
  public String repositoryName() {
    return origin.isEmpty() ? volume : origin;
  }

  @Override
  public String toString() {
    return volume;
  }
}
