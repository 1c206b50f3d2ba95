package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Generates a CustomResourceDefinition with a random schema, and episodes for it, from its number and the seed. */
final class CustomEpisodes {
  static final int EPISODES = 2;

  private static final int DRY_CREATIONS = 4;
  private static final List<JsonNode> METADATA = Json.yaml("schemas.yaml").path("metadata").valueStream().toList();

  private final String kind;
  private final String group;
  private final RandomValues random;
  private final RandomSchema spec;
  private final RandomSchema status;
  private final boolean separateStatus;

  private CustomEpisodes(int number, long seed) {
    kind = "Custom" + number;
    group = "g" + number + ".example.org";
    random = RandomValues.seeded(kind, seed);
    spec = RandomSchema.of(random, 3);
    status = RandomSchema.of(random, 1 + random.below(2));
    separateStatus = random.chance(70);
  }

  static List<Episode> generate(int number, long seed) {
    var generator = new CustomEpisodes(number, seed);
    var subject = new Subject(generator.kind, Json.object().set("definition", generator.definition()));
    return IntStream.range(0, EPISODES).mapToObj(episode -> generator.episode(subject, episode, seed)).toList();
  }

  private JsonNode definition() {
    var definition = Json.parse("""
        {"metadata": {"name": "samples.%1$s"}, "spec": {"group": "%1$s", "scope": "Namespaced",
          "names": {"plural": "samples", "kind": "%2$s"},
          "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema":
            {"type": "object", "properties": {"spec": %3$s, "status": %4$s}}}}]}}
        """.formatted(group, kind, spec.json(), status.json()));
    if (separateStatus) {
      definition.withObject("/spec/versions/0/subresources").putObject("status");
    }
    return definition;
  }

  private Episode episode(Subject subject, int number, long seed) {
    var name = "e" + number;
    var collection = "/apis/" + group + "/v1/namespaces/" + subject.namespace() + "/samples";
    var path = collection + "/" + name;
    var requests = new ArrayList<Request>();
    while (requests.size() < DRY_CREATIONS) {
      requests.add(request("POST", collection, query(true), Request.JSON, repeatKey(object(name, false, 15))));
    }
    var valid = object(name, false, 0);
    requests.add(random.chance(60) ? request("PATCH", path, "fieldManager=first", Request.APPLY, valid)
        : request("POST", collection, "fieldManager=first", Request.JSON, valid));
    while (requests.size() < EpisodeGenerator.REQUESTS) {
      boolean ofStatus = separateStatus && random.chance(20);
      var object = object(name, ofStatus, random.pick(List.of(0, 1, 1, 6, 12)));
      // Managers share the fields to which they apply the same value.
      for (var member : object.path("spec").properties()) {
        if (valid.path("spec").has(member.getKey()) && random.chance(35)) {
          member.setValue(valid.path("spec").path(member.getKey()).deepCopy());
        }
      }
      requests.add(write(ofStatus ? path + "/status" : path, valid, object));
    }
    return new Episode(kind + "/" + number, seed, subject, path, requests);
  }

  private ObjectNode object(String name, boolean ofStatus, int oddPercent) {
    var object = Json.object().put("apiVersion", group + "/v1").put("kind", kind);
    var metadata = object.putObject("metadata").put("name", name);
    if (random.chance(2 * oddPercent)) {
      metadata.setAll(random.pick(METADATA).<ObjectNode>deepCopy());
    }
    if (random.chance(ofStatus ? 20 : 95)) {
      object.set("spec", spec.value(random, oddPercent));
    }
    if (random.chance(ofStatus ? 95 : 20)) {
      object.set("status", status.value(random, oddPercent));
    }
    return object;
  }

  private Request write(String target, ObjectNode first, ObjectNode object) {
    var query = query(random.chance(10));
    return switch (random.below(7)) {
      case 0 -> request("PUT", target, query, Request.JSON, repeatKey(Json.difference(first, object)));
      case 1 -> request("PATCH", target, query, random.chance(5) ? Request.STRATEGIC_PATCH : Request.MERGE_PATCH,
          repeatKey(object));
      case 2 -> request("PATCH", target, query, Request.JSON_PATCH, operations(object));
      default -> request("PATCH", target, query + (random.chance(65) ? "&force=true" : ""), Request.APPLY, object);
    };
  }

  private JsonNode operations(ObjectNode object) {
    var operations = Json.MAPPER.createArrayNode();
    for (var part : List.of("spec", "status")) {
      object.path(part).properties().forEach(member -> operations.addObject()
          .put("op", random.chance(80) ? "add" : random.pick(List.of("replace", "remove", "test")))
          .put("path", "/" + part + "/" + member.getKey()).set("value", member.getValue()));
    }
    return operations;
  }

  /** Sometimes repeats a key that has a scalar value, at any depth of the spec. */
  private ObjectNode repeatKey(ObjectNode object) {
    var parents = object.path("spec").findParents("a").stream().filter(each -> each.path("a").isValueNode()).toList();
    if (!parents.isEmpty() && random.chance(15)) {
      var parent = (ObjectNode) random.pick(parents);
      parent.set("a" + Request.REPEATED, parent.path("a"));
    }
    return object;
  }

  private String query(boolean dryRun) {
    return "fieldManager=" + random.pick(List.of("first", "first", "second", "third")) + (dryRun ? Request.DRY_RUN : "")
        + (random.chance(25) ? "&fieldValidation=" + random.pick(List.of("Strict", "Strict", "Ignore")) : "");
  }

  private static Request request(String method, String path, String query, String contentType, JsonNode body) {
    JsonNode summary = body instanceof ObjectNode all ? all.deepCopy().remove(List.of("apiVersion", "kind")) : body;
    return new Request(method, path, query, contentType, body, summary.toString());
  }
}
