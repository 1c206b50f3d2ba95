package dev.keelson.orchestrator.endpoint.served;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.custom.Converter;
import dev.keelson.orchestrator.custom.StructuralDefaults;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.registry.Author;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.resource.Custom;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.List;
import java.util.Optional;

/**
 * Custom resources in the store. Defaults that were added to the definition after an object was written are set when it
 * is read.
 */
public record CustomObjects(ObjectRegistry stored, Resource resource, Converter converter) implements ObjectRegistry {
  @Override
  public Optional<ObjectNode> find(String namespace, String name) {
    var custom = resource.custom().orElseThrow();
    var found = stored.find(namespace, name).map(object -> custom.isConvertedElsewhere()
        ? converter.convert(List.of(object), resource).getFirst()
        : object);
    found.ifPresent(object -> StructuralDefaults.apply(object, custom.schema()));
    return found;
  }

  @Override
  public ObjectNode create(ObjectNode object, Author author) {
    return stored.create(object, author);
  }

  @Override
  public Optional<ObjectNode> replace(ObjectNode object, ObjectNode old, Author author) {
    return stored.replace(object, old, author);
  }

  @Override
  public Optional<ObjectNode> remove(ObjectNode old, Author author) {
    return stored.remove(old, author);
  }

  /** A conversion webhook may drop a version when all objects have been written in another one. */
  @Override
  public boolean isStale(ObjectNode old) {
    return stored.isStale(old) || isInOtherVersion(old);
  }

  private boolean isInOtherVersion(ObjectNode old) {
    return resource.custom().filter(Custom::isConvertedElsewhere).isPresent()
        && stored.find(Metadata.namespace(old), Metadata.name(old))
            .filter(there -> !ApiObject.of(there).apiVersion().equals(resource.version().toString())).isPresent();
  }
}
