package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.client.informer.ObjectListener;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.UpdateBatcher;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Enqueues the services of a pod when a relevant part of it changes. Runs on the pod informer's thread. */
final class PodListener implements ObjectListener<Pod> {
  /** Pods change in bursts; after this delay, all changes of a burst are written at once. */
  private static final Duration BATCH_DELAY = Duration.ofMillis(100);

  private final Sources sources;
  private final Lister<Service> services;
  private final UpdateBatcher batcher;
  private final boolean usedByProxies;

  /** @param usedByProxies whether proxies route by the objects that the controller writes */
  PodListener(Sources sources, Lister<Service> services, UpdateBatcher batcher, boolean usedByProxies) {
    this.usedByProxies = usedByProxies;
    this.batcher = batcher;
    this.sources = sources;
    this.services = services;
  }

  @Override
  public void changed(Optional<Pod> before, Optional<Pod> after) {
    if (before.map(Backends::relevantFields).equals(after.map(Backends::relevantFields))) {
      return;
    }
    // Requests to a pod that has stopped serving fail, so its removal gets no extra delay under load.
    boolean urgent =
        usedByProxies && before.filter(PodListener::isReady).isPresent() && after.filter(PodListener::isReady)
        .isEmpty();
    Stream.of(before, after).flatMap(Optional::stream).flatMap(pod -> Backends.servicesOf(pod, services)).distinct()
        .forEach(service -> sources.enqueueAfter(service, urgent ? BATCH_DELAY : batcher.delay(service, BATCH_DELAY)));
  }

  private static boolean isReady(Pod pod) {
    return Pods.isReady(pod) && !pod.isDeleting();
  }
}
