package dev.keelson.orchestrator.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.resource.Resource;
import java.util.List;

/** Converts an object to other versions of its resource, for webhooks and policies that know only one. Thread-safe. */
public interface VersionConverter {
  VersionConverter SINGLE_VERSION = new VersionConverter() {
    @Override
    public List<Resource> versionsOf(Resource resource) {
      return List.of(resource);
    }

    @Override
    public ObjectNode convert(ObjectNode object, Resource from, Resource to) {
      return object.deepCopy();
    }
  };

  /** Returns all served versions of a resource, the preferred one first. */
  List<Resource> versionsOf(Resource resource);

  /** Returns a copy of the object in another version. */
  ObjectNode convert(ObjectNode object, Resource from, Resource to);
}
