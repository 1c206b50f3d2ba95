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
  private final KeyedLocks<String> busy;
  private final SubPaths parts;
  private final Mounting mounting;
  private final CsiVolumes csi;
  private final Set<String> leftBehind = ConcurrentHashMap.newKeySet();

  /** @param busy has a lock for each pod's uid */
  VolumeRemoval(Path pods, KeyedLocks<String> busy, SubPaths parts, Mounting mounting, CsiVolumes csi) {
    this.pods = pods;
    this.busy = busy;
    this.parts = parts;
    this.mounting = mounting;
    this.csi = csi;
  }

  boolean isPending(String podUid) {
    return leftBehind.contains(podUid);
  }

  /** The caller holds the pod's lock. */
  void cancel(String podUid) {
    leftBehind.remove(podUid);
  }

  /** The caller holds the pod's lock. */
  void delete(String podUid) {
    try {
      var directory = new PodDirectory(pods.resolve(podUid));
      parts.remove(directory); // first, because a subPath keeps a driver's file system in use
      if (csi.release(podUid)) {
        if (!Files.notExists(directory.directory())) { // each pod is removed twice: when it ends, and when it is gone
          mounting.delete(directory.directory());
        }
        leftBehind.remove(podUid);
      } else {
        leftBehind.add(podUid);
        Removal.tree(directory.driverLinks());
      }
    } catch (IOException | RuntimeException failed) {
      if (leftBehind.add(podUid)) {
        LOG.atWarn().addKeyValue("pod", podUid).log("Failed to remove the pod's volumes; will retry: {}",
            failed.toString());
      }
    }
  }

  /** Skips pods that are busy. */
  void retryAll() {
    for (var uid : leftBehind) {
      if (busy.tryLock(uid)) {
        retryAndUnlock(uid);
      }
    }
  }

  /** Waits for the pod's lock. */
  void retry(String podUid) {
    try {
      busy.lock(podUid);
      retryAndUnlock(podUid);
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  private void retryAndUnlock(String podUid) {
    try {
      if (isPending(podUid)) {
        delete(podUid);
      }
    } finally {
      busy.unlock(podUid);
    }
  }
}
