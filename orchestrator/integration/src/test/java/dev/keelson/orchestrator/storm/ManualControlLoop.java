package dev.keelson.orchestrator.storm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.client.informer.Listener;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** What one controller has to look at, and looks at when it is told to; a control loop without time and threads. */
final class ManualControlLoop implements Sources {
  private final Controller controller;
  private final Informers informers;
  private final ConcurrentSkipListSet<ObjectKey> due = new ConcurrentSkipListSet<>();
  private final ConcurrentSkipListSet<ObjectKey> later = new ConcurrentSkipListSet<>();
  private final List<Supplier<Stream<ObjectKey>>> rounds = new ArrayList<>();

  ManualControlLoop(Controller controller, Informers informers) {
    this.controller = controller;
    this.informers = informers;
  }

  @Override
  public void on(ResourceType type, Function<ObjectNode, Stream<ObjectKey>> keys) {
    on(type, (before, after) ->
        Stream.of(before, after).flatMap(Optional::stream).flatMap(keys).distinct().forEach(due::add));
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
    due.add(key);
  }

  @Override
  public void enqueueAfter(ObjectKey key, Duration delay) {
    later.add(key);
  }

  @Override
  public void every(Duration period, Supplier<Stream<ObjectKey>> keys) {
    rounds.add(keys);
  }

  void timeHasPassed() {
    due.addAll(later);
    later.clear();
    rounds.forEach(round -> round.get().forEach(due::add));
  }

  void serveAny(RandomGenerator random) {
    var keys = new ArrayList<>(due);
    if (!keys.isEmpty()) {
      serve(keys.get(random.nextInt(keys.size())));
    }
  }

  /** Whether there was anything to do. */
  boolean serveAll() {
    var keys = new TreeSet<>(due);
    keys.forEach(this::serve);
    return !keys.isEmpty();
  }

  private void serve(ObjectKey key) {
    due.remove(key);
    try {
      switch (controller.reconcile(key)) {
        case Outcome.Settled _ -> { }
        case Outcome.CheckAgainAfter _ -> later.add(key);
        case Outcome.RetryWithBackoff _ -> due.add(key);
      }
    } catch (Refusal | Unreachable failed) {
      due.add(key);
    }
  }
}
