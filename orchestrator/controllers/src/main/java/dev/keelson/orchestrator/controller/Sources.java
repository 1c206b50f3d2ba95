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

/** The watches that add keys to a controller's queue. */
public interface Sources {
  /** Any change of such an object wakes these keys: those that it names now, and those that it named before. */
  void on(ResourceType type, Function<ObjectNode, Stream<ObjectKey>> keys);

  /** As the other, for a controller that looks at what has changed; it adds keys with {@link #wake}. */
  void on(ResourceType type, Listener listener);

  default <T extends ApiObject> void on(ObjectType<T> type, Function<? super T, Stream<ObjectKey>> keys) {
    on(ResourceType.of(type), object -> keys.apply(type.view(object)));
  }

  default <T extends ApiObject> void on(ObjectType<T> type, ObjectListener<T> listener) {
    on(ResourceType.of(type), Listener.of(type, listener));
  }

  /** Such objects wake nobody any more, and are forgotten. */
  void off(ResourceType type);

  /** Wakes a key. */
  void wake(ObjectKey key);

  /** Wakes a key in a while. */
  void wakeAfter(ObjectKey key, Duration delay);

  /** Adds these keys periodically, even without changes. Call it before {@link Controller#watch} returns. */
  void every(Duration period, Supplier<Stream<ObjectKey>> keys);

  /** Any change of such an object wakes its own key. */
  default void onEach(ResourceType type) {
    on(type, object -> Stream.of(ObjectKey.of(object)));
  }

  default void onEach(ObjectType<?> type) {
    onEach(ResourceType.of(type));
  }
}
