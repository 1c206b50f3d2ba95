package dev.keelson.orchestrator.client.discovery;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.meta.v1.APIGroup;
import dev.keelson.orchestrator.types.meta.v1.APIGroupList;
import dev.keelson.orchestrator.types.meta.v1.APIResource;
import dev.keelson.orchestrator.types.meta.v1.APIResourceList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Reads the served resources. Each is returned in the preferred version of its group, or in the first version that has
 * it.
 *
 * @param resources without subresources
 * @param problems why a group could not be read, by its group and version
 */
public record Discovery(List<ServedResource> resources, Map<String, String> problems) {
  /** The group that only has aliases for resources of {@code apps} and {@code networking.k8s.io}. */
  private static final String ALIASES = "extensions";

  public Discovery {
    resources = List.copyOf(resources);
    problems = Map.copyOf(problems);
  }

  /** Runs discovery. Throws the client's exception only if the list of groups cannot be read. */
  public static Discovery read(ApiClient client) {
    var reader = new Reader(client);
    reader.read("/api/v1", "", "v1");
    for (var group : APIGroupList.of(client.read("/apis")).groups()) {
      var name = group.name();
      if (!name.equals(ALIASES)) {
        versions(group).forEach(version -> reader.read("/apis/" + name + "/" + version, name, version));
      }
    }
    return new Discovery(reader.resources, reader.problems);
  }

  /** Returns the versions, the preferred one first. */
  private static Set<String> versions(APIGroup group) {
    var versions = new LinkedHashSet<String>();
    versions.add(group.preferredVersion().version());
    group.versions().forEach(version -> versions.add(version.version()));
    return versions;
  }

  public List<ServedResource> where(Predicate<ServedResource> condition) {
    return resources.stream().filter(condition).toList();
  }

  private static final class Reader {
    private final ApiClient client;
    private final List<ServedResource> resources = new ArrayList<>();
    private final Map<String, String> problems = new LinkedHashMap<>();
    private final Set<String> known = new HashSet<>();

    private Reader(ApiClient client) {
      this.client = client;
    }

    private void read(String path, String group, String version) {
      try {
        APIResourceList.of(client.read(path)).resources().forEach(resource -> add(resource, group, version));
      } catch (Refusal refusal) {
        problems.put(group + "/" + version, refusal.text());
      } catch (Unreachable unreachable) {
        problems.put(group + "/" + version, String.valueOf(unreachable.getMessage()));
      }
    }

    private void add(APIResource resource, String group, String version) {
      var plural = resource.name();
      if (plural.contains("/") || !known.add(group + "/" + plural)) {
        return;
      }
      var verbs = new TreeSet<>(resource.verbs());
      var aliases = new TreeSet<>(resource.shortNames());
      aliases.add(resource.hasSingularName() ? resource.singularName() : plural);
      var type = new ResourceType(group, version, plural, resource.kind());
      resources.add(new ServedResource(type, resource.namespaced(), verbs, aliases));
    }
  }
}
