package dev.keelson.orchestrator.client.informer;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** An {@link Informer} for objects of one kind. Thread-safe. */
public final class TypedInformer<T extends ApiObject> implements AutoCloseable {
  private final Informer informer;
  private final Lister<T> lister;

  private TypedInformer(ObjectType<T> type, Informer informer) {
    this.informer = informer;
    this.lister = new Lister<>(type, informer.indexer());
  }

  /** Starts listing; the cache is complete once {@link #synced} is. */
  public static <T extends ApiObject> TypedInformer<T> start(
      ApiClient client, ObjectType<T> type, Selection selection, RandomGenerator random) {
    return new TypedInformer<>(type, Informer.start(client, ResourceType.of(type), selection, random));
  }

  /**
   * Starts an informer that caches only parts of each object.
   *
   * @param trimming removes unused parts from each; names and versions must stay
   */
  public static <T extends ApiObject> TypedInformer<T> start(
      ApiClient client, ObjectType<T> type, Selection selection, RandomGenerator random, Consumer<? super T> trimming) {
    return new TypedInformer<>(type,
        Informer.start(client, ResourceType.of(type), selection, random, tree -> trimming.accept(type.view(tree))));
  }

  public Lister<T> lister() {
    return lister;
  }

  /** Completes when the first list is in the cache. */
  public CompletableFuture<Void> synced() {
    return informer.synced();
  }

  /** Calls the listener for all existing objects, and then for every change, until the returned task is run. */
  public Runnable listen(ObjectListener<T> listener) {
    return informer.listen(Listener.of(lister.type(), listener));
  }

  @Override
  public void close() {
    informer.close();
  }
}
