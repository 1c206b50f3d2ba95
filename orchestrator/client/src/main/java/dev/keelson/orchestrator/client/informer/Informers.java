package dev.keelson.orchestrator.client.informer;

import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.concurrent.CompletableFuture;

/** The informers that one component uses. Closing it removes its listeners. Thread-safe. */
public interface Informers extends AutoCloseable {
  /** Returns the cache of a resource. The first call starts its informer. */
  Indexer of(ResourceType type);

  default <T extends ApiObject> Lister<T> of(ObjectType<T> type) {
    return new Lister<>(type, of(ResourceType.of(type)));
  }

  /** Calls the listener for all existing objects, and for every change until this is closed. */
  void listen(ResourceType type, Listener listener);

  default <T extends ApiObject> void listen(ObjectType<T> type, ObjectListener<T> listener) {
    listen(ResourceType.of(type), Listener.of(type, listener));
  }

  /** Releases the cache of a resource, and removes this component's listeners from it. */
  void release(ResourceType type);

  /** Completes when all caches requested so far have synced. */
  CompletableFuture<Void> synced();

  @Override
  void close();
}
