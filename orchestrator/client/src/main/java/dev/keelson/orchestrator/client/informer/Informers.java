package dev.keelson.orchestrator.client.informer;

import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.concurrent.CompletableFuture;

/** The informers that one component uses. Closing it removes its listeners. Any thread. */
public interface Informers extends AutoCloseable {
  /** What is known of a resource; it begins to fill with the first call. */
  Indexer of(ResourceType type);

  default <T extends ApiObject> Lister<T> of(ObjectType<T> type) {
    return new Lister<>(type, of(ResourceType.of(type)));
  }

  /** Calls the listener for all existing objects, and for every change until this is closed. */
  void listen(ResourceType type, Listener listener);

  default <T extends ApiObject> void listen(ObjectType<T> type, ObjectListener<T> listener) {
    listen(ResourceType.of(type), Listener.of(type, listener));
  }

  /** Forgets what is known of a resource, and tells no listener of it any more. */
  void leave(ResourceType type);

  /** Completes when everything that was asked for so far is known. */
  CompletableFuture<Void> synced();

  @Override
  void close();
}
