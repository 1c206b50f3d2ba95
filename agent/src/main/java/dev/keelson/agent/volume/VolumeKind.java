package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.environment.ConfigFailure;
import java.io.IOException;
import java.nio.file.Path;

/** The implementation of one kind of volume. Called by one thread at a time for each pod. */
interface VolumeKind {
  /**
   * Makes what is not there yet.
   *
   * @param volume as the pod's spec has it
   */
  void prepare(PodDirectory directory, ObjectNode pod, JsonNode volume) throws ConfigFailure, IOException,
      InterruptedException;

  /** Where it is, once it is prepared. */
  Path place(PodDirectory directory, JsonNode volume) throws IOException;

  /** Whether containers can never write there, whatever they ask for. */
  default boolean isReadOnly(JsonNode volume) {
    return false;
  }

  /** Whether its directory is a {@link dev.keelson.agent.volume.files.VersionedFiles}. */
  default boolean isVersioned() {
    return false;
  }

  /** Updates the volume's files to the current state of the API. */
  default void refresh(PodDirectory directory, ObjectNode pod, JsonNode volume)
      throws ConfigFailure, IOException, InterruptedException {}
}
