package dev.keelson.orchestrator.server.background;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.custom.Converter;
import dev.keelson.orchestrator.custom.Definition;
import dev.keelson.orchestrator.custom.Establishment;
import dev.keelson.orchestrator.custom.VersionOrder;
import dev.keelson.orchestrator.endpoint.ResourceCatalog;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.server.background.Follower.Observer;
import dev.keelson.orchestrator.value.Trees;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves custom resources: assigns names to definitions, updates the catalog, and deletes the objects of deleted
 * definitions. Every server does this; if several write the same status, one wins. Owned by the thread that watches
 * definitions.
 */
public final class Definitions implements Observer {
  private static final Logger LOG = LoggerFactory.getLogger(Definitions.class);

  private final ResourceCatalog catalog;
  private final Schema schema;
  private final Converter converter;
  private final Cleanup cleanup;
  private final OwnWrites writes;
  private final InstantSource clock;
  private final TreeMap<String, Known> known = new TreeMap<>();

  /** A definition without its schemas, which are large, and the resources that were made of it. */
  private record Known(ObjectNode definition, List<Resource> resources) {
    static Known of(ObjectNode definition, List<Resource> resources) {
      var outline = definition.objectNode();
      var metadata = outline.putObject("metadata");
      for (var field : List.of("name", "uid", "generation", "deletionTimestamp")) {
        Optional.ofNullable(definition.path("metadata").get(field)).ifPresent(value -> metadata.set(field, value));
      }
      outline.putObject("spec").set("group", definition.path("spec").path("group"));
      outline.set("status", definition.path("status").deepCopy());
      return new Known(outline, resources);
    }
  }

  public Definitions(ResourceCatalog catalog, Schema schema, Converter converter, Cleanup cleanup, OwnWrites writes,
      InstantSource clock) {
    this.catalog = catalog;
    this.schema = schema;
    this.converter = converter;
    this.cleanup = cleanup;
    this.writes = writes;
    this.clock = clock;
  }

  private ObjectRegistry stored() {
    return catalog.stored(Definition.GROUP, Definition.PLURAL).orElseThrow().objects();
  }

  @Override
  public void put(ObjectNode object) {
    var definition = withAcceptedNames(object);
    var name = Metadata.name(definition);
    var before = known.get(name);
    if (before != null && isSame(before.definition(), definition)) {
      known.put(name, Known.of(definition, before.resources()));
    } else {
      known.put(name, Known.of(definition, resources(definition)));
      serve();
    }
    if (Metadata.isDeleting(definition)) {
      cleanup.begin(definition);
    }
  }

  /** Whether it leads to the same resources. */
  private static boolean isSame(ObjectNode one, ObjectNode other) {
    return Metadata.uid(one).equals(Metadata.uid(other)) && Metadata.generation(one) == Metadata.generation(other)
        && Trees.same(one.path("status").path("acceptedNames"), other.path("status").path("acceptedNames"))
        && Definition.isEstablished(one) == Definition.isEstablished(other)
        && Metadata.isDeleting(one) == Metadata.isDeleting(other);
  }

  private List<Resource> resources(ObjectNode definition) {
    return Definition.isEstablished(definition) ? Definition.resources(definition, schema) : List.of();
  }

  /**
   * Writes the names into the definition. If it has been changed meanwhile, the change will arrive, and this is tried
   * again.
   */
  private ObjectNode withAcceptedNames(ObjectNode definition) {
    if (Metadata.isDeleting(definition)) {
      return definition;
    }
    var now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    var withAcceptedNames = Establishment.of(definition, known.values().stream().map(Known::definition).toList(), now);
    if (Trees.same(withAcceptedNames, definition)) {
      return definition;
    }
    try {
      return writes.replaceStatus(Definition.GROUP, Definition.PLURAL, withAcceptedNames, definition)
          .orElse(definition);
    } catch (RuntimeException failed) {
      LOG.warn("Failed to establish CustomResourceDefinition {}; will retry when it changes",
          Metadata.name(definition), failed);
      return definition;
    }
  }

  /** Names that it had may be free for others. */
  @Override
  public void remove(ObjectNode definition) {
    known.remove(Metadata.name(definition));
    serve();
    List.copyOf(known.values()).stream().map(Known::definition)
        .filter(other -> !Definition.isEstablished(other))
        .forEach(other -> stored().find("", Metadata.name(other)).ifPresent(this::put));
  }

  private void serve() {
    catalog.serve(known.values().stream().flatMap(each -> each.resources().stream())
        .sorted(Comparator.comparing(Resource::group)
            .thenComparing(resource -> resource.version().version(), VersionOrder.PREFERRED)).toList(), converter);
  }
}
