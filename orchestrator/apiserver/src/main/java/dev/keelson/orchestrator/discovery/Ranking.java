package dev.keelson.orchestrator.discovery;

import dev.keelson.orchestrator.custom.VersionOrder;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.types.apidiscovery.v2.APIGroupDiscovery;
import dev.keelson.orchestrator.types.apidiscovery.v2.APIVersionDiscovery;
import dev.keelson.orchestrator.types.meta.v1.APIGroup;
import dev.keelson.orchestrator.types.meta.v1.APIGroupList;
import dev.keelson.orchestrator.types.meta.v1.GroupVersionForDiscovery;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Sorts the groups and versions in discovery documents by their priorities. */
final class Ranking {
  private final Map<String, Integer> groups = new HashMap<>();
  private final Map<GroupVersion, Integer> versions = new HashMap<>();

  Ranking(Registry registry, List<AggregatedVersion> others) {
    registry.versions().forEach(version -> add(version, Priority.of(version, registry)));
    others.forEach(other -> add(other.version(), other.priority()));
  }

  private void add(GroupVersion version, Priority priority) {
    groups.merge(version.group(), priority.group(), Math::max);
    versions.put(version, priority.version());
  }

  /** Sorts the list, and makes the first version of each group its preferred one. */
  void sort(APIGroupList list) {
    list.groups().sort(Comparator.comparing(APIGroup::name, groupOrder()));
    for (var group : list.groups()) {
      group.versions().sort(Comparator.comparing(GroupVersionForDiscovery::version, versionOrder(group.name())));
      group.setPreferredVersion(group.versions().getFirst());
    }
  }

  void sort(List<APIGroupDiscovery> list) {
    list.sort(Comparator.comparing(group -> group.metadata().name(), groupOrder()));
    for (var group : list) {
      group.versions().sort(Comparator.comparing(APIVersionDiscovery::version, versionOrder(group.metadata().name())));
    }
  }

  private Comparator<String> groupOrder() {
    return Comparator.<String>comparingInt(group -> -groups.getOrDefault(group, 0))
        .thenComparing(Comparator.naturalOrder());
  }

  private Comparator<String> versionOrder(String group) {
    return Comparator.<String>comparingInt(version -> -versions.getOrDefault(new GroupVersion(group, version), 0))
        .thenComparing(VersionOrder.PREFERRED);
  }
}
