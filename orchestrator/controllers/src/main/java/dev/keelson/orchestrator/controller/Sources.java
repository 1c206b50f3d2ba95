package dev.keelson.orchestrator.controller;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.informer.Listener;
import dev.keelson.orchestrator.client.informer.ObjectListener;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The watches that add keys to a controller's queue. Listeners run on the informers' threads. */
public interface Sources {
  /** Enqueues the keys of both the old and the new version whenever an object of this type changes. */
  void on(ResourceType type, Function<ObjectNode, Stream<ObjectKey>> keys);

  /** Registers a listener that compares both versions, and enqueues keys with {@link #enqueue}. */
  void on(ResourceType type, Listener listener);

  default <T extends ApiObject> void on(ObjectType<T> type, Function<? super T, Stream<ObjectKey>> keys) {
    on(ResourceType.of(type), object -> keys.apply(type.view(object)));
  }

  default <T extends ApiObject> void on(ObjectType<T> type, ObjectListener<T> listener) {
    on(ResourceType.of(type), Listener.of(type, listener));
  }

  /** Stops watching this type, and drops its cached objects. */
  void unwatch(ResourceType type);

  void enqueue(ObjectKey key);

  void enqueueAfter(ObjectKey key, Duration delay);

  /** Adds these keys periodically, even without changes. Call it before {@link Controller#watch} returns. */
  void every(Duration period, Supplier<Stream<ObjectKey>> keys);

  /** Enqueues an object's own key whenever it changes. */
  default void onEach(ResourceType type) {
    on(type, object -> Stream.of(ObjectKey.of(object)));
  }

  default void onEach(ObjectType<?> type) {
    onEach(ResourceType.of(type));
  }
}
