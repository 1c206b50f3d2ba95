package dev.keelson.agent.volume;

import dev.keelson.agent.csi.mount.CsiVolumes;
import dev.keelson.agent.linux.Removal;
import dev.keelson.agent.volume.files.Mounting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the directories of pods that are gone, and remembers those that could not be deleted yet. Thread-safe. */
final class VolumeRemoval {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeRemoval.class);

  private final Path pods;
  private final KeyedLocks<String> podLocks;
  private final SubPaths subPaths;
  private final Mounting mounting;
  private final CsiVolumes csi;
  private final Set<String> pendingUids = ConcurrentHashMap.newKeySet();

  /** @param podLocks has a lock for each pod's uid */
  VolumeRemoval(Path pods, KeyedLocks<String> podLocks, SubPaths subPaths, Mounting mounting, CsiVolumes csi) {
    this.pods = pods;
    this.podLocks = podLocks;
    this.subPaths = subPaths;
    this.mounting = mounting;
    this.csi = csi;
  }

  boolean isPending(String podUid) {
    return pendingUids.contains(podUid);
  }

  /** The caller holds the pod's lock. */
  void cancel(String podUid) {
    pendingUids.remove(podUid);
  }

  /** The caller holds the pod's lock. */
  void delete(String podUid) {
    try {
      var directory = new PodDirectory(pods.resolve(podUid));
      subPaths.remove(directory); // first, because a subPath keeps a driver's file system in use
      if (csi.release(podUid)) {
        if (!Files.notExists(directory.directory())) { // each pod is removed twice: when it ends, and when it is gone
          mounting.delete(directory.directory());
        }
        pendingUids.remove(podUid);
      } else {
        pendingUids.add(podUid);
        Removal.deleteTree(directory.driverLinks());
      }
    } catch (IOException | RuntimeException failed) {
      if (pendingUids.add(podUid)) {
        LOG.atWarn().addKeyValue("pod", podUid).log("Failed to remove the pod's volumes; will retry: {}",
            failed.toString());
      }
    }
  }

  /** Skips pods that are busy. */
  void retryAll() {
    for (var uid : pendingUids) {
      if (podLocks.tryLock(uid)) {
        retryAndUnlock(uid);
      }
    }
  }

  /** Waits for the pod's lock. */
  void retry(String podUid) {
    try {
      podLocks.lock(podUid);
      retryAndUnlock(podUid);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void retryAndUnlock(String podUid) {
    try {
      if (isPending(podUid)) {
        delete(podUid);
      }
    } finally {
      podLocks.unlock(podUid);
    }
  }
}
