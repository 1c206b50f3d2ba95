package dev.keelson.agent.volume;

import dev.keelson.agent.volume.files.Ownership;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Applies {@code fsGroup} to persistent volumes as kubelet does for local ones: only for a pod that may write, and only
 * while no other pod uses the volume, whose files would otherwise change under it.
 *
 * @param pods the parent of the pods' directories
 */
record ClaimGroups(Path pods, EventRecorder events) {
  /** Must be called by one pod at a time for each volume, before that pod's link to the data is created. */
  void apply(PodDirectory directory, Pod pod, String volumeName, Path data, boolean readOnly) throws IOException {
    var ownership = Ownership.of(pod);
    if (ownership.group().isEmpty()) {
      return;
    }
    if (isUsedByOthers(directory, data)) {
      int group = (int) Files.getAttribute(data, "unix:gid");
      if (group != ownership.group().getAsInt()) {
        events.record(pod, EventType.WARNING, "AlreadyMountedVolume", "The requested fsGroup is "
            + ownership.group().getAsInt() + ", but the volume " + volumeName + " has GID " + group
            + ". The volume may not be shareable.");
      }
      return;
    }
    if (!readOnly) {
      ownership.applyByPolicy(pod, data);
    }
  }

  private boolean isUsedByOthers(PodDirectory own, Path data) throws IOException {
    try (var directories = Files.newDirectoryStream(pods, Files::isDirectory)) {
      for (var directory : directories) {
        if (!directory.equals(own.directory()) && uses(new PodDirectory(directory), data)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean uses(PodDirectory pod, Path data) throws IOException {
    try (var links = Files.newDirectoryStream(pod.volume(ClaimVolume.KIND, ""))) {
      for (var link : links) {
        if (Files.readSymbolicLink(link).equals(data)) {
          return true;
        }
      }
      return false;
    } catch (NoSuchFileException | DirectoryIteratorException absent) {
      return false; // it has no claims, or is being removed
    }
  }
}
