package dev.keelson.orchestrator.controller.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.client.informer.Listener;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The leader's caches. They show one revision of the objects until they are told to advance. */
final class SimulatedInformers implements Informers {
  private final Map<String, List<Listener>> listeners = new TreeMap<>();
  private SimulatedObjects cache;

  SimulatedInformers(SimulatedObjects objects) {
    cache = objects.snapshot();
  }

  void advanceTo(SimulatedObjects objects) {
    if (cache.revision() != objects.revision()) {
      var old = cache;
      cache = objects.snapshot();
      listeners.forEach((kind, ofKind) -> publish(old.byName(kind), cache.byName(kind), ofKind));
    }
  }

  private static void publish(Map<String, ObjectNode> before, Map<String, ObjectNode> after, List<Listener> to) {
    Stream.concat(before.keySet().stream(), after.keySet().stream()).distinct().forEach(name -> {
      var old = Optional.ofNullable(before.get(name));
      var current = Optional.ofNullable(after.get(name));
      if (!old.equals(current)) {
        to.forEach(listener -> listener.changed(old, current));
      }
    });
  }

  @Override
  public Indexer of(ResourceType type) {
    return new Indexer() {
      @Override
      public Optional<ObjectNode> get(ObjectKey key) {
        return Optional.ofNullable(cache.byName(type.kind()).get(key.name()));
      }

      @Override
      public List<ObjectNode> all() {
        return List.copyOf(cache.byName(type.kind()).values());
      }

      @Override
      public List<ObjectNode> inNamespace(String namespace) {
        return all().stream().filter(object -> ApiObject.of(object).namespace().equals(namespace)).toList();
      }

      @Override
      public List<ObjectNode> controlledBy(String ownerUid) {
        return all().stream().filter(
            object -> ApiObject.of(object).controller().filter(owner -> owner.uid().equals(ownerUid)).isPresent())
            .toList();
      }
    };
  }

  @Override
  public void listen(ResourceType type, Listener listener) {
    of(type).all().forEach(object -> listener.changed(Optional.empty(), Optional.of(object)));
    listeners.computeIfAbsent(type.kind(), _ -> new ArrayList<>()).add(listener);
  }

  @Override
  public void release(ResourceType type) {
    listeners.remove(type.kind());
  }

  @Override
  public CompletableFuture<Void> synced() {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void close() {
    listeners.clear();
  }
}
