package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.client.informer.ObjectListener;
import dev.keelson.orchestrator.controller.Gathering;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Enqueues the services of a pod when a relevant part of it changes. Runs on the pod informer's thread. */
final class PodListener implements ObjectListener<Pod> {
  /** Pods change in bursts; after this delay, all changes of a burst are written at once. */
  private static final Duration GATHERING = Duration.ofMillis(100);

  private final Sources sources;
  private final Lister<Service> services;
  private final Gathering gathering;
  private final boolean routes;

  /** @param routes whether proxies route by the objects that the controller writes */
  PodListener(Sources sources, Lister<Service> services, Gathering gathering, boolean routes) {
    this.routes = routes;
    this.gathering = gathering;
    this.sources = sources;
    this.services = services;
  }

  @Override
  public void changed(Optional<Pod> before, Optional<Pod> after) {
    if (before.map(Backends::traits).equals(after.map(Backends::traits))) {
      return;
    }
    // Requests to a pod that has stopped serving fail, so its removal gets no extra delay under load.
    boolean urgent =
        routes && before.filter(PodListener::isReady).isPresent() && after.filter(PodListener::isReady).isEmpty();
    Stream.of(before, after).flatMap(Optional::stream).flatMap(pod -> Backends.servicesOf(pod, services)).distinct()
        .forEach(service -> sources.wakeAfter(service, urgent ? GATHERING : gathering.delay(service, GATHERING)));
  }

  private static boolean isReady(Pod pod) {
    return Pods.isReady(pod) && !pod.isDeleting();
  }
}
