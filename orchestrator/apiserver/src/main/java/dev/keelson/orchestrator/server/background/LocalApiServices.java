package dev.keelson.orchestrator.server.background;

import dev.keelson.orchestrator.bootstrap.Concurrently;
import dev.keelson.orchestrator.discovery.Priority;
import dev.keelson.orchestrator.endpoint.CatalogLookup;
import dev.keelson.orchestrator.endpoint.ResourceCatalog;
import dev.keelson.orchestrator.kind.InitialStatus;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apiregistration.v1.APIService;
import dev.keelson.orchestrator.verb.SystemFields;
import java.util.stream.Collectors;

/**
 * Creates APIServices for the API groups that this server serves itself, because people and tools expect them. Those
 * that a user has changed are left alone, so a group can be delegated to another server. The worker "housekeeping"
 * calls it.
 */
public final class LocalApiServices {
  private static final String AUTOMATIC = "kube-aggregator.kubernetes.io/automanaged";
  private static final String WHILE_DEFINED = "true";
  private static final String ON_START = "onstart";

  private final ResourceCatalog catalog;
  private final CatalogLookup lookup;
  private final SystemFields systemFields;

  public LocalApiServices(ResourceCatalog catalog, CatalogLookup lookup, SystemFields systemFields) {
    this.catalog = catalog;
    this.lookup = lookup;
    this.systemFields = systemFields;
  }

  /** Creates missing APIServices, and deletes those of deleted CRDs and of versions that discovery hides. */
  public void ensure() {
    var served = catalog.registry();
    var registry = served.listed();
    var existing = lookup.list(AggregationKeeper.GROUP, AggregationKeeper.PLURAL, "").stream()
        .collect(Collectors.toMap(Metadata::name, service -> service));
    var objects = catalog.stored(AggregationKeeper.GROUP, AggregationKeeper.PLURAL).orElseThrow().objects();
    // The API service metrics.k8s.io is not created, because Helm fails to install a metrics server if it exists.
    var versions = registry.versions();
    Concurrently.forEach(versions.stream().filter(version -> !existing.containsKey(name(version))).toList(),
        version -> create(objects, version, registry));
    var names = versions.stream().map(LocalApiServices::name).collect(Collectors.toSet());
    var servedNames = served.versions().stream().map(LocalApiServices::name).collect(Collectors.toSet());
    existing.forEach((name, service) -> {
      var management = ApiObject.of(service).label(AUTOMATIC);
      if (!names.contains(name)
          && (management.equals(WHILE_DEFINED) || (management.equals(ON_START) && servedNames.contains(name)))) {
        objects.remove(service);
      }
    });
  }

  private static String name(GroupVersion version) {
    return version.version() + "." + version.group();
  }

  private void create(ObjectRegistry objects, GroupVersion version, Registry registry) {
    boolean custom = registry.of(version).stream().anyMatch(Resource::isCustom);
    var priority = Priority.of(version, registry);
    var service = APIService.TYPE.create();
    service.editMetadata().setName(name(version)).editLabels().put(AUTOMATIC, custom ? WHILE_DEFINED : ON_START);
    systemFields.setUidAndCreationTime(service.tree());
    service.editSpec().setGroup(version.group()).setVersion(version.version())
        .setGroupPriorityMinimum(priority.group()).setVersionPriority(priority.version());
    InitialStatus.apiService(service);
    try {
      objects.create(service.tree());
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.ALREADY_EXISTS) { // another server may be faster
        throw refusal;
      }
    }
  }
}
