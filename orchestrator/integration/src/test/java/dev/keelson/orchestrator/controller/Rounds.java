package dev.keelson.orchestrator.controller;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.client.informer.Listener;
import dev.keelson.orchestrator.object.ObjectKey;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lets a test ask which keys a controller's periodic check would add. Its listeners get the informers' changes. */
public final class Rounds implements Sources {
  private final Informers informers;
  private Supplier<Stream<ObjectKey>> round = Stream::empty;

  public Rounds(Controller controller, Informers informers) {
    this.informers = informers;
    controller.watch(this);
  }

  public List<ObjectKey> next() {
    return round.get().toList();
  }

  @Override
  public void on(ResourceType type, Function<ObjectNode, Stream<ObjectKey>> keys) {}

  @Override
  public void on(ResourceType type, Listener listener) {
    informers.listen(type, listener);
  }

  @Override
  public void unwatch(ResourceType type) {
    informers.release(type);
  }

  @Override
  public void enqueue(ObjectKey key) {}

  @Override
  public void enqueueAfter(ObjectKey key, Duration delay) {}

  @Override
  public void every(Duration period, Supplier<Stream<ObjectKey>> keys) {
    round = keys;
  }
}
