package dev.keelson.orchestrator.endpoint.served;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.cache.entry.FieldReader;
import dev.keelson.orchestrator.custom.Converter;
import dev.keelson.orchestrator.kind.BuiltInKind;
import dev.keelson.orchestrator.resource.Resource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/** Converts between a client's version and the stored one. May change the given object. */
public interface Versions {
  ObjectNode toStored(ObjectNode object);

  ObjectNode fromStored(ObjectNode object);

  /** Converts several objects, keeping their order, with one call to a conversion webhook. */
  List<ObjectNode> fromStored(List<ObjectNode> objects);

  /** Converts from the client version of {@code other} to this one's, for admission. No field is pruned. */
  default ObjectNode from(Versions other, ObjectNode object) {
    return fromStored(other.toStored(object));
  }

  /** Returns an object's selectable fields in the client's version. */
  default Map<String, String> selectable(Entry entry, FieldReader reader) {
    return reader.fields(fromStored(entry.tree()));
  }

  /** Whether fields are hidden even from clients of the stored version. */
  default boolean hidesFields() {
    return false;
  }

  static Versions builtIn(Resource resource, Resource stored) {
    return new Versions() {
      @Override
      public ObjectNode toStored(ObjectNode object) {
        return BuiltInKind.toStored(resource, stored, object);
      }

      @Override
      public ObjectNode fromStored(ObjectNode object) {
        return BuiltInKind.fromStored(resource, stored, object);
      }

      @Override
      public List<ObjectNode> fromStored(List<ObjectNode> objects) {
        return objects.stream().map(this::fromStored).toList();
      }
    };
  }

  static Versions custom(Resource resource, Resource stored, Converter converter) {
    // The cache tests a change for one watcher after the other, and each conversion may call a webhook.
    Map<Entry, Map<String, String>> selected = Collections.synchronizedMap(new WeakHashMap<>());
    return new Versions() {
      @Override
      public Map<String, String> selectable(Entry entry, FieldReader reader) {
        var values = selected.get(entry);
        if (values == null) { // not under the map's lock, which a slow webhook would hold
          values = Versions.super.selectable(entry, reader);
          selected.put(entry, values);
        }
        return values;
      }

      @Override
      public ObjectNode toStored(ObjectNode object) {
        return converter.convert(List.of(object), stored).getFirst();
      }

      @Override
      public ObjectNode fromStored(ObjectNode object) {
        return fromStored(List.of(object)).getFirst();
      }

      @Override
      public List<ObjectNode> fromStored(List<ObjectNode> objects) {
        return converter.convert(objects, resource);
      }

      @Override
      public ObjectNode from(Versions other, ObjectNode object) {
        return converter.convert(stored.custom().orElseThrow(), List.of(object), resource.version().toString())
            .getFirst();
      }
    };
  }
}
