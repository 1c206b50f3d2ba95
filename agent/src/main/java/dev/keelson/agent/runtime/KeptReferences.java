package dev.keelson.agent.runtime;

import dev.keelson.agent.pod.environment.ReferencedObjects;
import java.time.Duration;

/**
 * Makes sure that the agent has every object that a pod needs to restart its containers, before an outage of the API
 * makes it too late to ask. Owned by the loop.
 */
final class KeptReferences {
  /** By then a new pod has read most of them itself. */
  static final Duration AFTER_START = Duration.ofSeconds(3);
  private static final Duration RETRY = Duration.ofSeconds(5);

  private final ReferencedObjects objects;
  private final SignalSender signalSender;
  private final PodThreads threads;

  KeptReferences(ReferencedObjects objects, SignalSender signalSender, PodThreads threads) {
    this.objects = objects;
    this.signalSender = signalSender;
    this.threads = threads;
  }

  /** Keeps them from now on, and reads the missing ones after a delay. */
  void keep(RuntimePod pod, Duration delay) {
    objects.keep(pod.pod());
    signalSender.later(delay, () -> fetch(pod));
  }

  private void fetch(RuntimePod pod) {
    if (pod.isGone() || pod.run().hasEnded()) {
      return;
    }
    var object = pod.pod();
    threads.start(() -> {
      if (!objects.fetchMissing(object)) {
        signalSender.after(RETRY, () -> fetch(pod));
      }
    });
  }

  void release(RuntimePod pod) {
    objects.release(pod.uid());
  }
}
