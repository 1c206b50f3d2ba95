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
final class ProjectedVolume implements VolumeKind {
  private final String kind;
  private final Projection projection;
  private final Mounting mounting;
  private final InstantSource clock;

  ProjectedVolume(String kind, Projection projection, Mounting mounting, InstantSource clock) {
    this.kind = kind;
    this.projection = projection;
    this.mounting = mounting;
    this.clock = clock;
  }

  @Override
  public void prepare(PodDirectory directory, Pod pod, Volume volume)
      throws ConfigFailure, IOException, InterruptedException {
    var files = projection.files(pod, volume);
    var location = volumePath(directory, volume);
    if (!Files.isDirectory(location)) {
      Permissions.makeDirectory(location, Permissions.PUBLIC_DIRECTORY);
    }
    if (isSecret(volume)) { // must never be on a disk, where it could be found later
      mounting.ensureTmpfs(location, "mode=755");
    }
    var versions = new VersionedFiles(location, Ownership.of(pod));
    if (versions.write(files, clock.instant())) {
      versions.removeOldVersions(
          Files.exists(directory.subPathsDirectory()) ? mounting.mountedDirectories(directory.subPathsDirectory())
          : List.of());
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
  public Path volumePath(PodDirectory directory, Volume volume) {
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
