package dev.keelson.orchestrator.client.informer;

import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The informers that one component uses, shared with others of the same pool. Closing it removes its listeners; an
 * informer stops when nobody uses it any more. Any thread.
 */
public final class Informers implements AutoCloseable {
  private final InformerPool pool;

  /** Each with what ends its telling. */
  private final Map<Informer, List<Runnable>> used = new ConcurrentHashMap<>();

  Informers(InformerPool pool) {
    this.pool = pool;
  }

  /** What is known of a resource; it begins to fill with the first call. */
  public Indexer of(ResourceType type) {
    return pool.of(this, type).indexer();
  }

  public <T extends ApiObject> Lister<T> of(ObjectType<T> type) {
    return new Lister<>(type, of(ResourceType.of(type)));
  }

  /** Calls the listener for all existing objects, and for every change until this is closed. */
  public void listen(ResourceType type, Listener listener) {
    var informer = pool.of(this, type);
    var silencer = informer.listen(listener);
    used.computeIfAbsent(informer, _ -> new CopyOnWriteArrayList<>()).add(silencer);
  }

  public <T extends ApiObject> void listen(ObjectType<T> type, ObjectListener<T> listener) {
    listen(ResourceType.of(type), Listener.of(type, listener));
  }

  /** Forgets what is known of a resource, and tells no listener of it any more. */
  public void leave(ResourceType type) {
    pool.leave(this, type);
  }

  /** Completes when everything that was asked for so far is known. */
  public CompletableFuture<Void> synced() {
    return CompletableFuture.allOf(used.keySet().stream().map(Informer::synced).toArray(CompletableFuture[]::new));
  }

  /** The pool: under its lock, so that nobody else ends the informer before. */
  void use(Informer informer) {
    used.computeIfAbsent(informer, _ -> new CopyOnWriteArrayList<>());
  }

  boolean uses(Informer informer) {
    return used.containsKey(informer);
  }

  void drop(Informer informer) {
    Optional.ofNullable(used.remove(informer)).ifPresent(silencers -> silencers.forEach(Runnable::run));
  }

  @Override
  public void close() {
    used.keySet().forEach(this::drop);
    pool.leave(this);
  }
}
