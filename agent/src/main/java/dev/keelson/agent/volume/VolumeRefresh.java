package dev.keelson.agent.volume;

import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.VolumeProjection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the files of volumes up to date, under their pod's lock. {@link RefreshScheduler} decides when. Thread-safe.
 *
 * @param roundKinds creates the kinds for one pass over all pods, which share what they read from the API
 */
record VolumeRefresh(Path pods, KeyedLocks<String> busy, RefreshScheduler updates, VolumeKinds kinds,
    Supplier<VolumeKinds> roundKinds, Nfs nfs, VolumeRemoval removal, Reporting reporting) {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeRefresh.class);

  /**
   * Updates all pods but those whose lock is held, which may last long if the pod has many files.
   *
   * @param waitPerPod how long to wait for each pod, whose update then continues in the background
   */
  void updateAll(Duration waitPerPod) throws InterruptedException {
    var shared = roundKinds.get();
    for (var pod : updates.pods()) {
      if (busy.tryLock(pod.uid())) {
        var _ = Threads.start("volume update", () -> updateAndUnlock(pod, shared)).join(waitPerPod);
      }
    }
  }

  void update(Pod pod) {
    if (nfs.isMounting(PodDirectory.of(pods, pod))) {
      return; // all other pods would wait for its server; the periodic round makes up for it
    }
    try {
      busy.lock(pod.uid());
      updateAndUnlock(pod, kinds);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void updateAndUnlock(Pod pod, VolumeKinds reading) {
    try {
      if (Files.isDirectory(PodDirectory.of(pods, pod).directory()) && !removal.isPending(pod.uid())) {
        refreshVolumes(PodDirectory.of(pods, pod), pod, reading);
      } else { // the pod is gone, or its directory does not exist yet
        updates.forget(pod.uid());
      }
    } finally {
      busy.unlock(pod.uid());
    }
  }

  /** Leaves a volume unchanged after any failure, so that the pod's other volumes are still updated. */
  private void refreshVolumes(PodDirectory directory, Pod pod, VolumeKinds reading) {
    for (var volume : UsedVolumes.all(pod)) {
      try {
        reading.of(volume).refresh(directory, pod, volume);
      } catch (Unreachable unreachable) {
        LOG.atDebug().addKeyValue("pod", pod.uid()).log("A volume was not updated: {}", unreachable.getMessage());
      } catch (ConfigFailure | IOException | RuntimeException failed) {
        var failure = VolumeFailure.of(volume.name(), failed);
        reporting.record(pod, EventType.WARNING, failure.reason(), failure.text());
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Tries all pods, and then throws the first failure. */
  void renewTokens() throws IOException, InterruptedException {
    var failures = new ArrayList<String>();
    for (var pod : updates.pods()) {
      busy.lock(pod.uid());
      try {
        if (!removal.isPending(pod.uid())) {
          refreshTokens(PodDirectory.of(pods, pod), pod);
        }
      } catch (ConfigFailure | IOException | RuntimeException failed) {
        failures.add("pod " + pod.name() + " keeps its token: " + failed.getMessage());
      } finally {
        busy.unlock(pod.uid());
      }
    }
    if (!failures.isEmpty()) {
      throw new IOException(failures.getFirst());
    }
  }

  /** Refreshes only the volumes with service account tokens. Throws if one keeps its old token. */
  private void refreshTokens(PodDirectory directory, Pod pod) throws ConfigFailure, IOException, InterruptedException {
    if (PodPhases.isTerminal(pod)) {
      return;
    }
    try {
      for (var volume : UsedVolumes.all(pod)) {
        if (volume.projected().sources().stream().anyMatch(VolumeProjection::hasServiceAccountToken)
            && Files.isDirectory(kinds.of(volume).volumePath(directory, volume))) {
          kinds.of(volume).refresh(directory, pod, volume);
        }
      }
    } catch (Refusal refused) {
      // The token of a deleted account or pod is invalid with any key.
      if (refused.reason() != Reason.NOT_FOUND) {
        throw refused;
      }
    }
  }
}
