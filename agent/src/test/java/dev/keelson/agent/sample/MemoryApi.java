package dev.keelson.agent.sample;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ChangeEvent;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ListResult;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Lists and watches objects that a test puts in. Selections are not looked at. */
public final class MemoryApi extends UnsupportedApi {
  private record Change(long version, ResourceType type, ChangeEvent event) {}

  private final Map<ResourceType, Map<ObjectKey, ObjectNode>> objects = new HashMap<>();
  private final List<Change> changes = new ArrayList<>();
  private final List<Watch> watches = new ArrayList<>();

  /** Makes the object or replaces it. */
  public synchronized void put(ResourceType type, ObjectNode object) {
    var known = objects.computeIfAbsent(type, _ -> new TreeMap<>());
    var kind = known.containsKey(ObjectKey.of(object)) ? ChangeEvent.Type.MODIFIED : ChangeEvent.Type.ADDED;
    var stored = stamped(object);
    known.put(ObjectKey.of(object), stored);
    publish(type, new ChangeEvent(kind, stored));
  }

  public synchronized void remove(ResourceType type, ObjectKey key) {
    var object = objects.getOrDefault(type, Map.of()).remove(key);
    if (object != null) {
      publish(type, new ChangeEvent(ChangeEvent.Type.DELETED, stamped(object)));
    }
  }

  private ObjectNode stamped(ObjectNode object) {
    var copy = object.deepCopy();
    copy.withObjectProperty("metadata").put("resourceVersion", Long.toString(changes.size() + 1L));
    return copy;
  }

  private void publish(ResourceType type, ChangeEvent event) {
    var change = new Change(changes.size() + 1L, type, event);
    changes.add(change);
    watches.forEach(watch -> watch.offer(change));
  }

  @Override
  public synchronized ListResult list(ResourceType type, Selection selection) {
    return new ListResult(objects.getOrDefault(type, Map.of()).values().stream().map(ObjectNode::deepCopy).toList(),
        Long.toString(changes.size()));
  }

  @Override
  public synchronized ChangeStream watch(ResourceType type, Selection selection, String resourceVersion) {
    var watch = new Watch(type);
    changes.stream().filter(change -> change.version() > Long.parseLong(resourceVersion)).forEach(watch::offer);
    watches.add(watch);
    return watch;
  }

  private static final class Watch implements ChangeStream {
    private final ResourceType type;
    private final BlockingQueue<Optional<ChangeEvent>> events = new LinkedBlockingQueue<>();

    Watch(ResourceType type) {
      this.type = type;
    }

    void offer(Change change) {
      if (change.type().equals(type)) {
        events.add(Optional.of(new ChangeEvent(change.event().type(), change.event().object().deepCopy())));
      }
    }

    @Override
    public Optional<ChangeEvent> next() {
      try {
        return events.take();
      } catch (InterruptedException ending) {
        Thread.currentThread().interrupt();
        return Optional.empty();
      }
    }

    @Override
    public void close() {
      events.add(Optional.empty());
    }
  }

  /** With a uid of its own, whatever the object says. */
  @Override
  public synchronized ObjectNode create(ResourceType type, String namespace, ObjectNode object) {
    var key = ObjectKey.of(object);
    if (objects.getOrDefault(type, Map.of()).containsKey(key)) {
      throw new Refusal(Reason.ALREADY_EXISTS, type + " \"" + key + "\" already exists");
    }
    var created = object.deepCopy();
    created.withObjectProperty("metadata").put("uid", "uid-" + changes.size());
    put(type, created);
    return stored(type, key);
  }

  private ObjectNode stored(ResourceType type, ObjectKey key) {
    var object = objects.getOrDefault(type, Map.of()).get(key);
    if (object == null) {
      throw new Refusal(Reason.NOT_FOUND, type + " \"" + key + "\" not found");
    }
    return object.deepCopy();
  }

  /** At once, whatever the deletion says. */
  @Override
  public synchronized void delete(ResourceType type, ObjectKey key, Deletion deletion) {
    stored(type, key);
    remove(type, key);
  }
}
