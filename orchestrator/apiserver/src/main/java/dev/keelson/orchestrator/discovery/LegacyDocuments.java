package dev.keelson.orchestrator.discovery;

import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.resource.CrdVersion;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.Verb;
import dev.keelson.orchestrator.types.meta.v1.APIGroup;
import dev.keelson.orchestrator.types.meta.v1.APIResource;
import dev.keelson.orchestrator.types.meta.v1.APIResourceList;
import dev.keelson.orchestrator.types.meta.v1.APIVersions;
import dev.keelson.orchestrator.types.meta.v1.GroupVersionForDiscovery;
import dev.keelson.orchestrator.types.meta.v1.ServerAddressByClientCIDR;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/** Builds the discovery documents of single groups and versions. */
final class LegacyDocuments {
  private static final int HASH_BYTES = 8;

  private final Registry registry;

  LegacyDocuments(Registry registry) {
    this.registry = registry;
  }

  /** Builds {@code /api}. */
  APIVersions versions(String serverAddress) {
    return APIVersions.empty().setKind("APIVersions").setVersions(List.of("v1")).setServerAddressByClientCIDRs(
        List.of(ServerAddressByClientCIDR.empty().setClientCIDR("0.0.0.0/0").setServerAddress(serverAddress)));
  }

  /** Builds an item of {@code /apis}. {@link Ranking} chooses its preferred version. */
  APIGroup group(String name) {
    return APIGroup.empty().setName(name)
        .setVersions(registry.versions(name).stream().map(LegacyDocuments::version).toList());
  }

  /** Builds a group's document, such as {@code /apis/apps}. */
  static APIGroup groupDocument(APIGroup group) {
    return APIGroup.empty().setKind("APIGroup").setApiVersion("v1").setName(group.name())
        .setVersions(group.versions()).setPreferredVersion(group.preferredVersion());
  }

  static GroupVersionForDiscovery version(GroupVersion version) {
    return GroupVersionForDiscovery.empty().setGroupVersion(version.toString()).setVersion(version.version());
  }

  /** Builds a version's document, such as {@code /api/v1} or {@code /apis/apps/v1}. */
  APIResourceList resources(GroupVersion version) {
    var document = APIResourceList.empty().setKind("APIResourceList");
    if (!version.group().isEmpty()) {
      document.setApiVersion("v1");
    }
    var resources = document.setGroupVersion(version.toString()).editResources();
    for (var resource : registry.of(version)) {
      resources.add(describe(resource));
      resource.subresources().forEach(name -> resources.add(describe(resource, name)));
    }
    return document;
  }

  private APIResource describe(Resource resource) {
    var names = resource.names();
    var stored = resource.isCustom() ? registry.stored(resource) : resource;
    return APIResource.empty().setName(names.plural()).setSingularName(names.singular())
        .setNamespaced(resource.namespaced()).setKind(names.kind()).setVerbs(verbs(resource))
        .setShortNames(names.shortNames()).setCategories(names.categories())
        .setStorageVersionHash(resource.isStored() ? hash(stored) : "").omitEmpty();
  }

  private static APIResource describe(Resource parent, String name) {
    var sub = Subresource.of(parent, name);
    var described = APIResource.empty().setName(parent.plural() + "/" + name).setSingularName("")
        .setNamespaced(parent.namespaced());
    if (!sub.version().equals(parent.version())) {
      described.setGroup(sub.version().group()).setVersion(sub.version().version());
    }
    return described.setKind(sub.kind()).setVerbs(sub.verbs()).omitEmpty();
  }

  static List<String> verbs(Resource resource) {
    if (resource.isCustom()) {
      return resource.custom().filter(CrdVersion::isTerminating).isPresent()
          ? List.of("delete", "deletecollection", "get", "list", "watch")
          : List.of("delete", "deletecollection", "get", "list", "patch", "create", "update", "watch");
    }
    return Stream.of(Verb.values()).filter(resource.verbs()::contains).map(Verb::text).toList();
  }

  /** Returns an opaque hash of the version in which objects are stored (apiserver's StorageVersionHash). */
  private static String hash(Resource resource) {
    var version = resource.version();
    var text = version.group() + "/" + version.version() + "/" + resource.kind();
    var digest = Sha256.of(text);
    return Base64.getEncoder().encodeToString(Arrays.copyOf(digest, HASH_BYTES));
  }
}
