package dev.keelson.orchestrator.client.informer;

import dev.keelson.orchestrator.client.ResourceType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** One user's share of an {@link InformerPool}. An informer stops when nobody uses it any more. Thread-safe. */
final class PooledInformers implements Informers {
  private final InformerPool pool;

  /** For each informer, the tasks that remove its listeners. */
  private final Map<Informer, List<Runnable>> used = new ConcurrentHashMap<>();

  PooledInformers(InformerPool pool) {
    this.pool = pool;
  }

  @Override
  public Indexer of(ResourceType type) {
    return pool.of(this, type).indexer();
  }

  @Override
  public void listen(ResourceType type, Listener listener) {
    var informer = pool.of(this, type);
    var remover = informer.listen(listener);
    used.computeIfAbsent(informer, _ -> new CopyOnWriteArrayList<>()).add(remover);
  }

  @Override
  public void release(ResourceType type) {
    pool.release(this, type);
  }

  @Override
  public CompletableFuture<Void> synced() {
    return CompletableFuture.allOf(used.keySet().stream().map(Informer::synced).toArray(CompletableFuture[]::new));
  }

  /** Called under the pool's lock, so that no other user stops the informer first. */
  void use(Informer informer) {
    used.computeIfAbsent(informer, _ -> new CopyOnWriteArrayList<>());
  }

  boolean uses(Informer informer) {
    return used.containsKey(informer);
  }

  void drop(Informer informer) {
    Optional.ofNullable(used.remove(informer)).ifPresent(removers -> removers.forEach(Runnable::run));
  }

  @Override
  public void close() {
    used.keySet().forEach(this::drop);
    pool.release(this);
  }
}
