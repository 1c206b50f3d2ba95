package dev.keelson.orchestrator.discovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.types.meta.v1.APIGroupList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * All discovery documents of this server and the aggregated ones, by path without a trailing slash.
 *
 * @param aggregated the aggregated documents, by path and version, such as {@code /apis v2}
 */
record DiscoveryDocuments(
    Registry registry, List<AggregatedVersion> others, Map<String, ObjectNode> legacy,
    Map<String, EncodedDiscovery> aggregated) {
  static DiscoveryDocuments of(Registry registry, List<AggregatedVersion> others, String serverAddress) {
    var documents = new DiscoveryDocuments(registry, others, new HashMap<>(), new HashMap<>());
    var ranking = new Ranking(registry, others);
    documents.addLegacy(serverAddress, ranking);
    documents.addAggregated(ranking);
    return documents;
  }

  private void addLegacy(String serverAddress, Ranking ranking) {
    var documents = new LegacyDocuments(registry);
    var groups = APIGroupList.empty().setKind("APIGroupList").setApiVersion("v1")
        .setGroups(registry.groups().stream().map(documents::group).toList());
    DiscoveryMerge.add(groups, others);
    ranking.sort(groups);
    legacy.put("/api", documents.versions(serverAddress).tree());
    legacy.put("/apis", groups.tree());
    groups.groups().forEach(group -> legacy.put("/apis/" + group.name(), LegacyDocuments.groupDocument(group).tree()));
    registry.versions().forEach(version -> legacy.put("/" + version.path(), documents.resources(version).tree()));
    others.stream().filter(AggregatedVersion::isCurrent)
        .forEach(other -> legacy.put("/" + other.version().path(), other.resources().deepCopy()));
  }

  private void addAggregated(Ranking ranking) {
    var all = new AggregatedDocuments(registry);
    var groups = registry.groups().stream().map(all::group).collect(Collectors.toCollection(ArrayList::new));
    DiscoveryMerge.add(groups, others);
    ranking.sort(groups);
    for (var version : List.of("v2", "v2beta1")) {
      aggregated.put("/api " + version, EncodedDiscovery.of(version, List.of(all.group(""))));
      aggregated.put("/apis " + version, EncodedDiscovery.of(version, groups));
    }
  }
}
