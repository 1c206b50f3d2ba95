package dev.keelson.orchestrator.volume.data;

import java.util.List;

/**
 * A volume in a job.
 *
 * @param volume the name of the PersistentVolume
 * @param origin the PersistentVolume whose repository is used
 * @param snapshots the parent of a backup, the candidates of a restore, or those to forget
 */
public record Item(String volume, long bytes, boolean sized, String origin, String password, List<String> snapshots) {
  @Override
  public String toString() {
    return volume;
  }
}
