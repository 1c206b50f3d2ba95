package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.batch.v1.Job;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers writes that may not be in the cache yet, and the backoff of each unfinished job. After a restart, pods are
 * read from the API server and backoffs start again.
 *
 * <p>Thread-safe. One controller worker at a time handles a job, and its concurrent requests record released pods.
 */
final class JobMemory {
  private final Map<ObjectKey, Job> written = new ConcurrentHashMap<>();
  private final Map<ObjectKey, Set<String>> released = new ConcurrentHashMap<>();
  private final Map<ObjectKey, JobBackoff> backoffs = new ConcurrentHashMap<>();
  private final Set<ObjectKey> freshCaches = ConcurrentHashMap.newKeySet();

  /**
   * Returns the job as last written, if that is newer than the cached one. A write is forgotten once the cache has it:
   * after a restore of the store, it would hide the restored job, and every write of the status would conflict.
   */
  Job newest(Job cached) {
    return Optional.ofNullable(written.computeIfPresent(ObjectKey.of(cached), (_, own) ->
        own.uid().equals(cached.uid()) && version(own) > version(cached) ? own : null))
        .orElse(cached);
  }

  /** Returns the resourceVersion as a number, which may be compared (KEP-5504). */
  private static long version(Job object) {
    return Long.parseLong(object.metadata().resourceVersion());
  }

  void recordWrite(Job job) {
    written.put(ObjectKey.of(job), job);
  }

  /** Records that a pod's finalizer was removed, which this package calls releasing the pod. */
  void recordReleased(ObjectKey job, String uid) {
    released.computeIfAbsent(job, _ -> ConcurrentHashMap.newKeySet()).add(uid);
  }

  /** Returns the UIDs of released pods that still show their finalizer in {@code pods}, and forgets the others. */
  Set<String> releasedAmong(ObjectKey job, List<JobPod> pods) {
    var known = released.get(job);
    if (known == null) {
      return Set.of();
    }
    var shown = new HashSet<String>();
    pods.stream().filter(JobPod::isTracked).forEach(pod -> shown.add(pod.uid()));
    known.retainAll(shown);
    return Set.copyOf(known);
  }

  JobBackoff backoff(ObjectKey job) {
    return backoffs.getOrDefault(job, JobBackoff.NONE);
  }

  void backoff(ObjectKey job, JobBackoff backoff) {
    backoffs.put(job, backoff);
  }

  /**
   * Whether the cache of pods is known to be no older than what the job's status counts. The previous leader may have
   * counted and released pods that the cache still shows with their finalizer.
   */
  boolean isCacheFresh(ObjectKey job) {
    return freshCaches.contains(job);
  }

  void setCacheFresh(ObjectKey job, boolean upToDate) {
    if (upToDate) {
      freshCaches.add(job);
    } else {
      freshCaches.remove(job);
    }
  }

  /** Forgets a job once the cache shows it as deleted or finished, so that no older version can appear. */
  void forget(ObjectKey job) {
    freshCaches.remove(job);
    written.remove(job);
    released.remove(job);
    backoffs.remove(job);
  }
}
