package dev.keelson.orchestrator.server.background;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.custom.Converter;
import dev.keelson.orchestrator.custom.CrdResources;
import dev.keelson.orchestrator.custom.Establishment;
import dev.keelson.orchestrator.custom.VersionOrder;
import dev.keelson.orchestrator.endpoint.ResourceCatalog;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.server.background.Follower.Observer;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the resources of CRDs: accepts their names, updates the catalog, and starts the cleanup of deleted CRDs. Every
 * server does this; if several write the same status, one wins. Only the worker that watches CRDs calls it.
 */
public final class CrdObserver implements Observer {
  private static final Logger LOG = LoggerFactory.getLogger(CrdObserver.class);

  private final ResourceCatalog catalog;
  private final Schema schema;
  private final Converter converter;
  private final CrdCleanup cleanup;
  private final ServerWrites writes;
  private final InstantSource clock;
  private final TreeMap<String, Known> known = new TreeMap<>();

  /** A CRD without its schemas, which are large, and the resources that it defines. */
  private record Known(CustomResourceDefinition definition, List<Resource> resources) {
    static Known of(CustomResourceDefinition definition, List<Resource> resources) {
      var outline = CustomResourceDefinition.empty().setStatus(definition.status().copy());
      var metadata = definition.metadata();
      outline.editMetadata().setName(metadata.name()).setUid(metadata.uid()).setGeneration(metadata.generation());
      metadata.deletionTimestamp().ifPresent(outline.metadata()::setDeletionTimestamp);
      outline.editSpec().setGroup(definition.spec().group());
      return new Known(outline, resources);
    }
  }

  public CrdObserver(ResourceCatalog catalog, Schema schema, Converter converter, CrdCleanup cleanup,
      ServerWrites writes, InstantSource clock) {
    this.catalog = catalog;
    this.schema = schema;
    this.converter = converter;
    this.cleanup = cleanup;
    this.writes = writes;
    this.clock = clock;
  }

  private ObjectRegistry stored() {
    return catalog.stored(CrdResources.GROUP, CrdResources.PLURAL).orElseThrow().objects();
  }

  @Override
  public void put(ObjectNode object) {
    var definition = withAcceptedNames(CustomResourceDefinition.of(object));
    var name = definition.name();
    var before = known.get(name);
    if (before != null && isSame(before.definition(), definition)) {
      known.put(name, Known.of(definition, before.resources()));
    } else {
      known.put(name, Known.of(definition, resources(definition)));
      serve();
    }
    if (definition.isDeleting()) {
      cleanup.begin(definition);
    }
    if (before != null && !before.definition().status().acceptedNames().sameAs(definition.status().acceptedNames())) {
      retryConflicts(name);
    }
  }

  /** Whether two versions of a CRD define the same resources. */
  private static boolean isSame(CustomResourceDefinition one, CustomResourceDefinition other) {
    return one.uid().equals(other.uid()) && one.metadata().generation() == other.metadata().generation()
        && one.status().acceptedNames().sameAs(other.status().acceptedNames())
        && CrdResources.isEstablished(one) == CrdResources.isEstablished(other)
        && one.isDeleting() == other.isDeleting();
  }

  private List<Resource> resources(CustomResourceDefinition definition) {
    return CrdResources.isEstablished(definition) ? CrdResources.resources(definition, schema) : List.of();
  }

  /** Stores the accepted names in the CRD's status. After a conflict, the next watch event triggers a retry. */
  private CustomResourceDefinition withAcceptedNames(CustomResourceDefinition definition) {
    if (definition.isDeleting()) {
      return definition;
    }
    var now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    var withAcceptedNames = Establishment.of(definition, known.values().stream().map(Known::definition).toList(), now);
    if (withAcceptedNames.sameAs(definition)) {
      return definition;
    }
    try {
      return writes.replaceStatus(CrdResources.GROUP, CrdResources.PLURAL, withAcceptedNames.tree(), definition.tree())
          .map(CustomResourceDefinition::of).orElse(definition);
    } catch (RuntimeException failed) {
      LOG.warn("Failed to establish CustomResourceDefinition {}; will retry when it changes",
          definition.name(), failed);
      return definition;
    }
  }

  @Override
  public void remove(ObjectNode object) {
    var name = ApiObject.of(object).name();
    known.remove(name);
    serve();
    retryConflicts(name);
  }

  /** Retries the CRDs with name conflicts, because the changed CRD may have released names. */
  private void retryConflicts(String changed) {
    List.copyOf(known.values()).stream().map(Known::definition).filter(other -> !other.name().equals(changed))
        .filter(other -> !CrdResources.isEstablished(other) || !other.status().isTrue("NamesAccepted"))
        .forEach(other -> stored().find("", other.name()).ifPresent(this::put));
  }

  private void serve() {
    catalog.serve(known.values().stream().flatMap(each -> each.resources().stream())
        .sorted(Comparator.comparing(Resource::group)
            .thenComparing(resource -> resource.version().version(), VersionOrder.PREFERRED)).toList(), converter);
  }
}
