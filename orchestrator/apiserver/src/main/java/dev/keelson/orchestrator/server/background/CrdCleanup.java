package dev.keelson.orchestrator.server.background;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.cache.query.ListQuery;
import dev.keelson.orchestrator.cache.query.ReadPoint;
import dev.keelson.orchestrator.cache.query.Selection;
import dev.keelson.orchestrator.custom.CrdResources;
import dev.keelson.orchestrator.endpoint.ResourceCatalog;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes all objects of a terminating CRD, and then the CRD. Thread-safe; each CRD gets a worker "crd-cleanup". */
public final class CrdCleanup implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CrdCleanup.class);

  /** Objects without finalizers are gone after the first pause. The pauses grow while finalizers remain. */
  private static final Backoff PAUSES = new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1));

  private final ResourceCatalog catalog;
  private final ServerWrites writes;
  private final Map<String, Worker> running = new ConcurrentHashMap<>();

  public CrdCleanup(ResourceCatalog catalog, ServerWrites writes) {
    this.catalog = catalog;
    this.writes = writes;
  }

  /** Starts the cleanup, unless it is already running. */
  void begin(CustomResourceDefinition definition) {
    running.computeIfAbsent(definition.uid(),
        _ -> Workers.SYSTEM.named("crd-cleanup").backoff(PAUSES).start(() -> attempt(definition)));
  }

  private Next attempt(CustomResourceDefinition definition) {
    if (!tryCleanUp(definition)) {
      return Next.retry();
    }
    running.remove(definition.uid());
    return Next.done();
  }

  private boolean tryCleanUp(CustomResourceDefinition definition) {
    try {
      var served = catalog.stored(definition.spec().group(), definition.status().acceptedNames().plural());
      return (served.isEmpty() || deleteAll(served.get())) && removeFinalizer(definition);
    } catch (RuntimeException failed) {
      LOG.warn("Failed to delete all objects of {}; will retry", definition.name(), failed);
      return false;
    }
  }

  /** Deletes the objects. Returns true if none was left. */
  private boolean deleteAll(ServedVersion served) {
    var all = Selection.all(StoredObjects.prefix(served.stored()));
    boolean none = true;
    for (var entry : served.cache().list(ListQuery.whole(new ReadPoint.Latest()), all).items()) {
      none = false;
      var object = entry.tree();
      if (!Metadata.isDeleting(object)) {
        writes.delete(served, object);
      }
    }
    return none;
  }

  /** Removes the CRD's finalizer without validating the CRD again. Returns whether the cleanup is complete. */
  private boolean removeFinalizer(CustomResourceDefinition definition) {
    var definitions = catalog.stored(CrdResources.GROUP, CrdResources.PLURAL).orElseThrow().objects();
    var current = definitions.find("", definition.name())
        .filter(stored -> Metadata.uid(stored).equals(definition.uid()));
    var finalizers = current.map(Metadata::finalizers).orElse(List.of());
    if (current.isEmpty() || !finalizers.remove(CrdResources.CLEANUP_FINALIZER)) {
      return true;
    }
    if (finalizers.isEmpty()) {
      return definitions.remove(current.get()).isPresent();
    }
    var released = current.get().deepCopy();
    Metadata.finalizers(released, finalizers);
    return definitions.replace(released, current.get()).isPresent();
  }

  @Override
  public void close() {
    running.values().forEach(Worker::cancel);
  }
}
