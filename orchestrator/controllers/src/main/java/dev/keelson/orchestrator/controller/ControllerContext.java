package dev.keelson.orchestrator.controller;

import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.informer.Informers;
import java.time.InstantSource;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Everything that controllers share.
 *
 * @param client acts as the controller's own service account
 * @param informers shared with the other controllers
 * @param threads creates an executor for each batch of requests
 */
public record ControllerContext(ApiClient client, Informers informers, EventRecorder events, InstantSource clock,
    RandomGenerator random, Supplier<ExecutorService> threads) {
  /** Creates a context that sends the requests of a batch concurrently, on virtual threads. */
  public ControllerContext(
      ApiClient client, Informers informers, EventRecorder events, InstantSource clock, RandomGenerator random) {
    this(client, informers, events, clock, random, () -> Threads.executor("controller request"));
  }
}
