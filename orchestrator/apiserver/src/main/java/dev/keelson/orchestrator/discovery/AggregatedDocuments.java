package dev.keelson.orchestrator.discovery;

import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.types.apidiscovery.v2.APIGroupDiscovery;
import dev.keelson.orchestrator.types.apidiscovery.v2.APIResourceDiscovery;
import dev.keelson.orchestrator.types.apidiscovery.v2.APISubresourceDiscovery;
import dev.keelson.orchestrator.types.apidiscovery.v2.APIVersionDiscovery;
import dev.keelson.orchestrator.types.meta.v1.GroupVersionKind;

/** Builds aggregated discovery, which has all groups in one document (apidiscovery.k8s.io, KEP-3352). */
final class AggregatedDocuments {
  private final Registry registry;

  AggregatedDocuments(Registry registry) {
    this.registry = registry;
  }

  APIGroupDiscovery group(String name) {
    return emptyGroup(name).setVersions(registry.versions(name).stream().map(this::describe).toList());
  }

  static APIGroupDiscovery emptyGroup(String name) {
    var group = APIGroupDiscovery.empty();
    group.editMetadata().setName(name).omitEmpty();
    return group;
  }

  private APIVersionDiscovery describe(GroupVersion version) {
    return APIVersionDiscovery.empty().setVersion(version.version())
        .setResources(registry.of(version).stream().map(resource -> describe(resource)).toList())
        .setFreshness("Current");
  }

  private static APIResourceDiscovery describe(Resource resource) {
    var names = resource.names();
    return APIResourceDiscovery.empty().setResource(names.plural())
        .setResponseKind(kind(resource.version(), names.kind()))
        .setScope(resource.namespaced() ? "Namespaced" : "Cluster").setSingularResource(names.singular())
        .setVerbs(LegacyDocuments.verbs(resource)).setShortNames(names.shortNames()).setCategories(names.categories())
        .setSubresources(
            resource.subresources().stream().map(name -> describe(Subresource.of(resource, name))).toList())
        .omitEmpty();
  }

  private static APISubresourceDiscovery describe(Subresource sub) {
    return APISubresourceDiscovery.empty().setSubresource(sub.name()).setResponseKind(kind(sub.version(), sub.kind()))
        .setVerbs(sub.verbs());
  }

  private static GroupVersionKind kind(GroupVersion version, String kind) {
    return GroupVersionKind.empty().setGroup(version.group()).setVersion(version.version()).setKind(kind);
  }
}
