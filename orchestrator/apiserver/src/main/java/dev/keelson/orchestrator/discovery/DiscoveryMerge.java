package dev.keelson.orchestrator.discovery;

import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.types.apidiscovery.v2.APIGroupDiscovery;
import dev.keelson.orchestrator.types.apidiscovery.v2.APIResourceDiscovery;
import dev.keelson.orchestrator.types.apidiscovery.v2.APISubresourceDiscovery;
import dev.keelson.orchestrator.types.apidiscovery.v2.APIVersionDiscovery;
import dev.keelson.orchestrator.types.meta.v1.APIGroup;
import dev.keelson.orchestrator.types.meta.v1.APIGroupList;
import dev.keelson.orchestrator.types.meta.v1.APIResource;
import dev.keelson.orchestrator.types.meta.v1.APIResourceList;
import dev.keelson.orchestrator.types.meta.v1.GroupVersionKind;
import java.util.List;

/** Adds the versions of aggregated servers to the documents. Each replaces this server's own, if it has one. */
final class DiscoveryMerge {
  private DiscoveryMerge() {}

  /**
   * Adds the versions to {@code /apis}. Servers that do not respond are included too, as in Kubernetes: when a
   * namespace is deleted, their objects must not be assumed to be deleted.
   */
  static void add(APIGroupList list, List<AggregatedVersion> others) {
    var groups = list.editGroups();
    for (var other : others) {
      var version = other.version();
      var versions = groups.find(version.group())
          .orElseGet(() -> addAndReturn(groups, APIGroup.empty().setName(version.group()))).editVersions();
      versions.removeIf(each -> each.version().equals(version.version()));
      versions.add(LegacyDocuments.version(version));
    }
  }

  /**
   * Adds the versions to an APIGroupDiscoveryList. Versions of servers that do not respond are marked as stale, so that
   * clients know what is missing.
   */
  static void add(List<APIGroupDiscovery> groups, List<AggregatedVersion> others) {
    for (var other : others) {
      var group = other.version().group();
      var version = APIVersionDiscovery.empty().setVersion(other.version().version());
      var resources = version.editResources();
      APIResourceList.of(other.resources()).resources().forEach(resource -> add(resources, resource, other.version()));
      var versions = groups.stream().filter(each -> each.metadata().name().equals(group)).findFirst()
          .orElseGet(() -> addAndReturn(groups, AggregatedDocuments.emptyGroup(group))).editVersions();
      versions.removeIf(each -> each.version().equals(version.version()));
      versions.add(version.setFreshness(other.isCurrent() ? "Current" : "Stale"));
    }
  }

  /** Adds one item of an APIResourceList, in which subresources follow their resource. */
  private static void add(List<APIResourceDiscovery> resources, APIResource resource, GroupVersion version) {
    var name = resource.name();
    var kind = GroupVersionKind.empty().setGroup(resource.hasGroup() ? resource.group() : version.group())
        .setVersion(resource.hasVersion() ? resource.version() : version.version()).setKind(resource.kind());
    int slash = name.indexOf('/');
    if (slash < 0) {
      resources.add(APIResourceDiscovery.empty().setResource(name).setResponseKind(kind)
          .setScope(resource.namespaced() ? "Namespaced" : "Cluster").setSingularResource(resource.singularName())
          .setVerbs(resource.verbs()).setShortNames(resource.shortNames()).setCategories(resource.categories()));
      return;
    }
    for (var owner : resources) {
      if (owner.resource().equals(name.substring(0, slash))) {
        var sub = addAndReturn(owner.editSubresources(), APISubresourceDiscovery.empty())
            .setSubresource(name.substring(slash + 1)).setResponseKind(kind).setVerbs(resource.verbs());
        if (!sub.hasVerbs()) {
          sub.setNull(APISubresourceDiscovery.VERBS_FIELD);
        }
      }
    }
  }

  private static <T> T addAndReturn(List<T> list, T item) {
    list.add(item);
    return item;
  }
}
