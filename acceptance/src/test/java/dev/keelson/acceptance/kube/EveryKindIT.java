package dev.keelson.acceptance.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.keelson.tidy.ReferencePage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tries every verb and subresource of every resource that discovery names, and compares them with the table in
 * docs/reference/kubernetes-resources.md.
 */
@Tag("api")
final class EveryKindIT {
  private static final Path SAMPLES = Path.of("src", "test", "resources", "kube", "samples.yaml");
  private static final ObjectMapper JSON = new ObjectMapper();

  @Test
  void the_page_says_what_is_served() throws Exception {
    try (var server = ApiProcess.start()) {
      var asker = new RequestLoad(server);
      var samples = new YAMLMapper().readTree(Files.readString(SAMPLES).replace("REQUEST", request()));
      var rows = new ArrayList<String>();
      for (var version : versions(asker)) {
        rows.add("| `" + version + "` | " + kinds(asker, samples, version) + " |");
      }
      new ReferencePage("kubernetes-resources.md").assertRows("API resources", rows);
    }
  }

  /** A certificate request, in base64 as the API has it. */
  private static String request() {
    return Command.run(List.of("bash", "-c", "openssl req -new -newkey ed25519 -nodes -keyout /dev/null -subj /CN=c"
        + " 2>/dev/null | base64 -w0"), Map.of(), Path.of("."), "").output();
  }

  private static List<String> versions(RequestLoad asker) throws IOException, InterruptedException {
    var versions = new ArrayList<>(List.of("v1"));
    for (var group : JSON.readTree(asker.ask("GET", "/apis", "", "").body()).path("groups")) {
      group.path("versions").forEach(version -> versions.add(version.path("groupVersion").asText()));
    }
    return versions;
  }

  private static String kinds(RequestLoad asker, JsonNode samples, String version)
      throws IOException, InterruptedException {
    var root = (version.equals("v1") ? "/api/" : "/apis/") + version;
    var resources = new TreeMap<String, JsonNode>();
    var subresources = new LinkedHashMap<String, List<String>>();
    for (var each : JSON.readTree(asker.ask("GET", root, "", "").body()).path("resources")) {
      var name = each.path("name").asText().split("/", -1);
      if (name.length == 1) {
        resources.put(name[0], each);
      } else {
        subresources.computeIfAbsent(name[0], _ -> new ArrayList<>()).add(name[1]);
      }
    }
    var kinds = new ArrayList<String>();
    for (var each : resources.entrySet()) {
      var kind = each.getValue().path("kind").asText();
      var sample = samples.has(version + " " + kind) ? samples.path(version + " " + kind) : samples.path(kind);
      var object = JSON.createObjectNode().put("apiVersion", version).put("kind", kind);
      object.putObject("metadata").put("name", "sample");
      if (sample instanceof ObjectNode fields) {
        object.setAll(fields);
      }
      boolean namespaced = each.getValue().path("namespaced").asBoolean();
      var collection = root + (namespaced ? "/namespaces/default/" : "/") + each.getKey();
      var check = new ResourceCheck(asker, collection, object, each.getValue().path("verbs"));
      kinds.add(check.run(subresources.getOrDefault(each.getKey(), List.of())));
    }
    return String.join(", ", kinds);
  }
}
