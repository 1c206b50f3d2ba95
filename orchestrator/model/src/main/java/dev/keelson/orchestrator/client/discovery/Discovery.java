package dev.keelson.orchestrator.client.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.status.Refusal;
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
  /** Other names for what the groups {@code apps} and {@code networking.k8s.io} keep. */
  private static final String ALIASES = "extensions";

  public Discovery {
    resources = List.copyOf(resources);
    problems = Map.copyOf(problems);
  }

  /** Throws as the client does when not even the groups can be read. */
  public static Discovery read(ApiClient client) {
    var reader = new Reader(client);
    reader.read("/api/v1", "", "v1");
    for (var group : client.read("/apis").path("groups")) {
      var name = group.path("name").asText();
      if (!name.equals(ALIASES)) {
        versions(group).forEach(version -> reader.read("/apis/" + name + "/" + version, name, version));
      }
    }
    return new Discovery(reader.resources, reader.problems);
  }

  /** The preferred one first. */
  private static Set<String> versions(JsonNode group) {
    var versions = new LinkedHashSet<String>();
    versions.add(group.path("preferredVersion").path("version").asText());
    group.path("versions").forEach(version -> versions.add(version.path("version").asText()));
    return versions;
  }

  /** Those that are found and meet a condition. */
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
        client.read(path).path("resources").forEach(resource -> add(resource, group, version));
      } catch (Refusal refusal) {
        problems.put(group + "/" + version, refusal.text());
      } catch (Unreachable unreachable) {
        problems.put(group + "/" + version, String.valueOf(unreachable.getMessage()));
      }
    }

    private void add(JsonNode resource, String group, String version) {
      var plural = resource.path("name").asText();
      if (plural.contains("/") || !known.add(group + "/" + plural)) {
        return;
      }
      var verbs = new TreeSet<String>();
      resource.path("verbs").forEach(verb -> verbs.add(verb.asText()));
      var aliases = new TreeSet<>(Set.of(resource.path("singularName").asText(plural)));
      resource.path("shortNames").forEach(name -> aliases.add(name.asText()));
      var type = new ResourceType(group, version, plural, resource.path("kind").asText());
      resources.add(new ServedResource(type, resource.path("namespaced").asBoolean(), verbs, aliases));
    }
  }
}
