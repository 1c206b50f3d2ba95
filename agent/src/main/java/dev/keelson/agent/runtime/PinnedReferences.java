package dev.keelson.agent.runtime;

import dev.keelson.agent.pod.environment.ReferencedObjects;
import java.time.Duration;

/**
 * Caches every object that a pod needs to restart its containers, in case the API becomes unavailable. The worker "pod
 * lifecycle" owns it.
 */
final class PinnedReferences {
  /** After this delay, a new pod has read most of its objects anyway. */
  static final Duration AFTER_START = Duration.ofSeconds(3);
  private static final Duration RETRY = Duration.ofSeconds(5);

  private final ReferencedObjects objects;
  private final SignalSender signalSender;
  private final PodThreads threads;

  PinnedReferences(ReferencedObjects objects, SignalSender signalSender, PodThreads threads) {
    this.objects = objects;
    this.signalSender = signalSender;
    this.threads = threads;
  }

  /** Pins the pod's objects in the cache, and reads the missing ones after a delay. */
  void pin(RuntimePod pod, Duration delay) {
    objects.pin(pod.pod());
    signalSender.setTimer(delay, () -> fetch(pod));
  }

  private void fetch(RuntimePod pod) {
    if (pod.isDeleted() || pod.run().hasEnded()) {
      return;
    }
    var object = pod.pod();
    threads.start(() -> {
      if (!objects.fetchMissing(object)) {
        signalSender.postDelayed(RETRY, () -> fetch(pod));
      }
    });
  }

  void release(RuntimePod pod) {
    objects.release(pod.uid());
  }
}
