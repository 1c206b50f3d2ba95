package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Generates an episode whose CustomResourceDefinition changes under its object. The definition has two versions, which
 * differ in their fields, defaults, limits, subresources and columns.
 */
final class RevisionEpisodes {
  private static final int REVISIONS = 4;
  private static final int REQUESTS_PER_REVISION = 12;
  private static final List<String> VERSIONS = List.of("v1", "v2");
  private static final JsonNode PARTS = Json.yaml("revisions.yaml");

  private final String kind;
  private final String group;
  private final RandomValues random;

  private RevisionEpisodes(int number, long seed) {
    kind = "Revised" + number;
    group = "r" + number + ".example.org";
    random = RandomValues.seeded(kind, seed);
  }

  static Episode generate(int number, long seed) {
    return new RevisionEpisodes(number, seed).episode(seed);
  }

  private Episode episode(long seed) {
    var subject = new Subject(kind, Json.object().set("definition", definition(0)));
    var requests = new ArrayList<Request>();
    for (int revision = 1; revision <= REVISIONS; revision++) {
      var definition = definition(revision);
      requests.add(new Request("PATCH", Revision.DEFINITIONS + "samples." + group, "", Request.MERGE_PATCH,
          definition, "revision " + revision));
      var version = random.pick(VERSIONS);
      requests.add(write("POST", collection(version), Request.JSON, object(version, "spec")));
      for (int i = 0; i < REQUESTS_PER_REVISION; i++) {
        requests.add(random.chance(55) ? write(random.pick(VERSIONS), revision) : read(random.pick(VERSIONS)));
      }
    }
    return new Episode(kind + "/0", seed, subject, collection("v1") + "/e", requests);
  }

  private JsonNode definition(int revision) {
    var definition = (ObjectNode) Json.parse("""
        {"metadata": {"name": "samples.%1$s"}, "spec": {"group": "%1$s", "scope": "Namespaced",
          "names": {"plural": "samples", "kind": "%2$s", "listKind": "%2$sSet"}}}
        """.formatted(group, kind));
    var storage = random.pick(VERSIONS);
    // Keelson shows the fields of an object's old version to clients of a storage version that lacks them.
    var stored = PARTS.path("fields").propertyStream().map(Map.Entry::getKey).filter(_ -> random.chance(85)).toList();
    for (var name : VERSIONS) {
      var fields = stored.stream().filter(_ -> name.equals(storage) || random.chance(85)).toList();
      definition.withArray("/spec/versions").add(version(name, fields).put("storage", name.equals(storage)));
    }
    Revision.mark(definition, revision);
    return definition;
  }

  private ObjectNode version(String name, List<String> fields) {
    var version = Json.object().put("name", name).put("served", true).put("deprecated", random.chance(25));
    version.set("subresources", pick(PARTS.path("subresources")));
    PARTS.path("columns").valueStream().filter(_ -> random.chance(50))
        .forEach(version.putArray("additionalPrinterColumns")::add);
    if (fields.contains("text") && random.chance(70)) {
      // Kubernetes refuses equal lists in versions whose schemas differ.
      var paths = name.equals("v1") ? List.of(".spec.text") : List.of(".spec.text", ".status.text");
      paths.forEach(path -> version.withArray("/selectableFields").addObject().put("jsonPath", path));
    }
    var root = version.withObject("/schema/openAPIV3Schema").put("type", "object");
    for (var part : List.of("spec", "status")) {
      var properties = root.withObject("/properties/" + part).put("type", "object").putObject("properties");
      fields.forEach(field -> properties.set(field, pick(PARTS.path("fields").path(field).path("schemas"))));
    }
    return version;
  }

  private String collection(String version) {
    return "/apis/" + group + "/" + version + "/namespaces/" + kind.toLowerCase(Locale.ROOT) + "/samples";
  }

  private ObjectNode object(String version, String part) {
    var object = Json.object().put("apiVersion", group + "/" + version).put("kind", kind);
    object.putObject("metadata").put("name", "e");
    var values = object.putObject(part);
    PARTS.path("fields").propertyStream().filter(_ -> random.chance(40))
        .forEach(field -> values.set(field.getKey(), pick(field.getValue().path("values"))));
    return object;
  }

  private Request write(String version, int revision) {
    var path = collection(version) + "/e";
    return switch (random.below(10)) {
      case 0 -> write("PUT", path, Request.YAML, object(version, "spec"));
      // Kubernetes loses the managers, or fails, when their fields have left the schema.
      case 1 -> write("PATCH", path, revision == 1 ? Request.APPLY : Request.MERGE_PATCH, object(version, "spec"));
      case 2 -> write("PUT", path + "/status", Request.JSON, object(version, "status"));
      case 3 -> write("PATCH", path + "/status", Request.MERGE_PATCH, object(version, "status"));
      case 4 -> write("PATCH", path + "/scale", random.chance(15) ? Request.STRATEGIC_PATCH : Request.MERGE_PATCH,
          pick(PARTS.path("scales")));
      case 5 -> write("PATCH", path, Request.MERGE_PATCH, pick(PARTS.path("patches")));
      case 6 -> {
        var patch = pick(PARTS.path("dryPatches"));
        yield new Request("PATCH", path, "fieldManager=first" + Request.DRY_RUN, Request.MERGE_PATCH, patch,
            path + " " + patch);
      }
      default -> write("PATCH", path, Request.MERGE_PATCH, object(version, "spec"));
    };
  }

  private Request write(String method, String path, String contentType, JsonNode body) {
    var query = "fieldManager=first" + (contentType.equals(Request.APPLY) ? "&force=true" : "")
        + (random.chance(10) ? Request.DRY_RUN : "");
    return new Request(method, path, query, contentType, body, path + " " + body);
  }

  private Request read(String version) {
    var collection = collection(version);
    return switch (random.below(10)) {
      case 0 -> read(collection + "/e", "", Request.YAML);
      case 1 -> read(collection + "/missing", "", Request.YAML);
      case 2 -> read(collection + "/e/" + random.pick(List.of("status", "scale", "scale")), "", Request.JSON);
      case 3 -> read(collection, "fieldSelector=spec.text%3Da", Request.JSON);
      case 4, 5 -> read(collection, "includeObject=None", Request.TABLE);
      case 6 -> read("/apis/" + group + random.pick(List.of("", "/" + version)), "", Request.YAML);
      case 7 -> read("/apis", "", Request.DISCOVERY);
      case 8 -> read("/openapi/v3/apis/" + group + "/" + version, "", Request.JSON);
      default -> read(collection, "", Request.JSON);
    };
  }

  private static Request read(String path, String query, String accept) {
    return new Request("GET", path, query, accept, MissingNode.getInstance(), path + "?" + query + " as " + accept);
  }

  private JsonNode pick(JsonNode choices) {
    return choices.get(random.below(choices.size())).deepCopy();
  }
}
