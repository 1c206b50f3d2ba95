package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.client.informer.ObjectListener;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds the services of a pod to the queue when a relevant part of the pod has changed. */
final class PodListener implements ObjectListener<Pod> {
  /** Pods change in bursts; after this delay, all changes of a burst are written at once. */
  private static final Duration GATHERING = Duration.ofMillis(100);

  private final Sources sources;
  private final Lister<Service> services;

  PodListener(Sources sources, Lister<Service> services) {
    this.sources = sources;
    this.services = services;
  }

  @Override
  public void changed(Optional<Pod> before, Optional<Pod> after) {
    if (before.map(Backends::traits).equals(after.map(Backends::traits))) {
      return;
    }
    Stream.of(before, after).flatMap(Optional::stream).flatMap(pod -> Backends.servicesOf(pod, services)).distinct()
        .forEach(service -> sources.wakeAfter(service, GATHERING));
  }
}
