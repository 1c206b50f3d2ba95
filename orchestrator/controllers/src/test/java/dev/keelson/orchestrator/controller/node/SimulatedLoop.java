package dev.keelson.orchestrator.controller.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.client.informer.Listener;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The work queue of one controller, in simulated time. A key that nothing wakes is not reconciled. */
final class SimulatedLoop implements Sources {
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final Controller controller;
  private final Informers informers;
  private final FailoverSimulation world;
  private final Map<ObjectKey, Long> due = new TreeMap<>();
  private final List<Runnable> timers = new ArrayList<>();
  /** The simulation goes on during a slow request, and calls {@link #step} from within it. */
  private boolean busy;

  SimulatedLoop(Controller controller, Informers informers, FailoverSimulation world) {
    this.controller = controller;
    this.informers = informers;
    this.world = world;
    controller.watch(this);
  }

  void step() {
    timers.forEach(Runnable::run);
    if (!busy && !due.isEmpty()) {
      busy = true;
      due.entrySet().stream().filter(each -> each.getValue() <= world.now()).map(Map.Entry::getKey).toList()
          .forEach(this::reconcile);
      busy = false;
    }
  }

  private void reconcile(ObjectKey key) {
    due.remove(key);
    switch (world.attempt(() -> controller.reconcile(key)).orElse(Outcome.checkAgainAfter(RETRY))) {
      case Outcome.Settled _ -> { }
      case Outcome.CheckAgainAfter(var delay) -> enqueueAfter(key, delay);
      case Outcome.RetryWithBackoff _ -> enqueueAfter(key, RETRY);
    }
  }

  @Override
  public void on(ResourceType type, Function<ObjectNode, Stream<ObjectKey>> keys) {
    on(type, (before, after) -> Stream.concat(before.stream(), after.stream()).flatMap(keys).forEach(this::enqueue));
  }

  @Override
  public void on(ResourceType type, Listener listener) {
    informers.listen(type, listener);
  }

  @Override
  public void unwatch(ResourceType type) {
    informers.release(type);
  }

  @Override
  public void enqueue(ObjectKey key) {
    enqueueAfter(key, Duration.ZERO);
  }

  @Override
  public void enqueueAfter(ObjectKey key, Duration delay) {
    due.merge(key, world.now() + delay.toMillis(), Math::min);
  }

  @Override
  public void every(Duration period, Supplier<Stream<ObjectKey>> keys) {
    long start = world.now();
    timers.add(() -> {
      if ((world.now() - start) % period.toMillis() == FailoverSimulation.STEP) {
        keys.get().forEach(this::enqueue);
      }
    });
  }
}
