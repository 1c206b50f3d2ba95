package dev.keelson.agent.volume;

import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.io.IOException;
import java.nio.file.Path;

/** The implementation of one kind of volume. Called by one thread at a time for each pod. */
interface VolumeKind {
  /** Sets the volume up. Idempotent. */
  void prepare(PodDirectory directory, Pod pod, Volume volume) throws ConfigFailure, IOException, InterruptedException;

  /** Returns the path of a prepared volume on the node. */
  Path volumePath(PodDirectory directory, Volume volume) throws IOException;

  /** Whether containers can never write there, whatever they ask for. */
  default boolean isReadOnly(Volume volume) {
    return false;
  }

  /** Whether its directory is a {@link dev.keelson.agent.volume.files.VersionedFiles}. */
  default boolean isVersioned() {
    return false;
  }

  /** Updates the volume's files to the current state of the API. */
  default void refresh(PodDirectory directory, Pod pod, Volume volume)
      throws ConfigFailure, IOException, InterruptedException {}
}
