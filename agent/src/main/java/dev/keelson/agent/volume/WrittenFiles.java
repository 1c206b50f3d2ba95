package dev.keelson.agent.volume;

import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.agent.volume.files.Ownership;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.agent.volume.files.VersionedFiles;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/** Volumes whose files come from the API: {@code configMap}, {@code secret}, {@code downwardAPI}, {@code projected}. */
final class WrittenFiles implements VolumeKind {
  private final String kind;
  private final Projection projection;
  private final Mounting mounting;
  private final InstantSource clock;

  WrittenFiles(String kind, Projection projection, Mounting mounting, InstantSource clock) {
    this.kind = kind;
    this.projection = projection;
    this.mounting = mounting;
    this.clock = clock;
  }

  @Override
  public void prepare(PodDirectory directory, Pod pod, Volume volume)
      throws ConfigFailure, IOException, InterruptedException {
    var files = projection.files(pod, volume);
    var place = place(directory, volume);
    if (!Files.isDirectory(place)) {
      Permissions.makeDirectory(place, Permissions.PUBLIC_DIRECTORY);
    }
    if (isSecret(volume)) { // must never be on a disk, where it could be found later
      mounting.memory(place, "mode=755");
    }
    var versions = new VersionedFiles(place, Ownership.of(pod));
    if (versions.write(files, clock.instant())) {
      versions.removeOldVersions(
          Files.exists(directory.parts()) ? mounting.directoriesShownIn(directory.parts()) : List.of());
    }
  }

  private static boolean isSecret(Volume volume) {
    return volume.hasSecret()
        || volume.projected().sources().stream().anyMatch(each -> each.hasSecret() || each.hasServiceAccountToken());
  }

  @Override
  public void refresh(PodDirectory directory, Pod pod, Volume volume)
      throws ConfigFailure, IOException, InterruptedException {
    prepare(directory, pod, volume);
  }

  @Override
  public Path place(PodDirectory directory, Volume volume) {
    return directory.volume(kind, volume.name());
  }

  @Override
  public boolean isReadOnly(Volume volume) {
    return true;
  }

  @Override
  public boolean isVersioned() {
    return true;
  }
}
