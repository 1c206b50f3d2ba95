package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.schema.Kind;
import dev.keelson.orchestrator.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Generates an episode from its kind, its number and the seed of the run, and from nothing else. */
final class EpisodeGenerator {
  static final int REQUESTS = 20;
  /** The number of the one episode that is not random. */
  static final int OF_METADATA = -1;
  private static final int DRY_CREATIONS = 7;
  private static final String NOT_STATUS = "(?!/status).*";

  private final Subject subject;
  private final String name;
  private final RandomValues random;
  private final Mutator mutator;
  private final ObjectNode valid;
  private final JsonNode status;
  private final String path;

  private EpisodeGenerator(Subject subject, int number, long seed) {
    this.subject = subject;
    this.name = "e" + number;
    this.random = RandomValues.seeded(subject.id() + "/" + number, seed);
    this.mutator = new Mutator(random);
    var objects = subject.entry().path("objects");
    var header = Json.object().put("apiVersion", subject.kind().apiVersion()).put("kind", subject.kind().kind());
    this.valid = named(header, objects.get(number % objects.size()));
    this.status = valid.has("status") ? valid.remove("status") : Json.object();
    this.path = subject.collection() + "/" + valid.at("/metadata/name").asText();
  }

  static Episode generate(Subject subject, int number, long seed) {
    if (number == OF_METADATA) {
      return ofMetadata(subject);
    }
    var generator = new EpisodeGenerator(subject, number, seed);
    return new Episode(subject.id() + "/" + number, seed, subject, generator.path, generator.requests());
  }

  /** Kinds and their statuses differ in the metadata that they check and keep, which random changes rarely show. */
  private static Episode ofMetadata(Subject subject) {
    var generator = new EpisodeGenerator(subject, 0, 0);
    var path = generator.path;
    var requests = new ArrayList<>(List.of(generator.validCreation()));
    boolean hasStatus = subject.entry().path("subresources").has("status");
    for (var target : hasStatus ? List.of(path, path + "/status") : List.of(path)) {
      Json.yaml("metadata.yaml").forEach(patch -> requests.add(new Request(
          "PATCH", target, "fieldManager=second" + Request.DRY_RUN, Request.MERGE_PATCH, patch, patch.toString())));
    }
    return new Episode(subject.id() + "/" + OF_METADATA, 0, subject, path, requests);
  }

  private ObjectNode named(ObjectNode header, JsonNode object) {
    header.putObject("metadata").put("name", name);
    return Json.merged(header, Json.parse(object.toString().replace("$NAME", name)));
  }

  private List<Request> requests() {
    var requests = new ArrayList<Request>();
    while (requests.size() < (subject.isStored() ? DRY_CREATIONS : REQUESTS)) {
      requests.add(creation());
    }
    if (!subject.isStored()) {
      return requests;
    }
    requests.add(random.chance(30)
        ? new Request("PATCH", path, "fieldManager=first", Request.APPLY, valid, "the valid object")
        : validCreation());
    // The server itself goes on to change a deleted object that has a condition to wait for.
    int afterRemoval = subject.awaitedCondition().isEmpty() ? 1 : 0;
    while (requests.size() < REQUESTS - 1 - afterRemoval) {
      requests.add(change());
    }
    requests.add(removal());
    if (afterRemoval > 0) {
      requests.add(change());
    }
    return requests;
  }

  private Request validCreation() {
    return new Request("POST", subject.collection(), "fieldManager=first", Request.JSON, valid, "the valid object");
  }

  private Request creation() {
    var object = valid.deepCopy();
    var changes = mutator.mutate(object, subject.kind().shape(), NOT_STATUS, random.pick(List.of(1, 1, 2, 2, 3)));
    if (random.chance(2)) {
      object.put("unknown", 1);
    }
    return new Request("POST", subject.collection(), query(true), Request.JSON, object, changes.toString());
  }

  private Request change() {
    var subresources = subject.entry().path("subresources").properties().stream().map(Map.Entry::getKey)
        .filter(subresource -> !subresource.equals("eviction")).toList();
    if (subresources.isEmpty() || random.chance(subresources.size() > 1 ? 50 : 65)) {
      return write(path, subject.kind(), valid, valid, NOT_STATUS);
    }
    return subresource(random.pick(subresources));
  }

  private Request subresource(String subresource) {
    var entry = subject.entry().path("subresources").path(subresource);
    var target = path + "/" + subresource;
    var body = entry.path("body");
    if (!body.has("kind")) {
      var intended = Json.merged(valid, body.isMissingNode() ? Json.object().set("status", status) : body);
      return write(target, subject.kind(), valid, intended, entry.path("focus").asText("/status.*"));
    }
    var kind = Schema.load().kind(body.path("apiVersion").asText(), body.path("kind").asText()).orElseThrow();
    var object = named(Json.object(), body);
    if (subresource.equals("scale")) {
      return write(target, kind, object.deepCopy().without("spec"), object, "/spec/.*");
    }
    var changes = mutator.mutate(object, kind.shape(), NOT_STATUS, random.below(3));
    return new Request("POST", target, query(random.chance(40)), Request.JSON, object, changes.toString());
  }

  /** An update, one of the three patches, or an apply, which turns {@code before} into nearly {@code intended}. */
  private Request write(String target, Kind kind, ObjectNode before, ObjectNode intended, String focus) {
    var object = intended.deepCopy();
    var changes = mutator.mutate(object, kind.shape(), focus, random.pick(List.of(0, 1, 1, 1, 1, 1, 2, 2)));
    var patch = Json.difference(before, object);
    var query = query(subject.configuresServer() || random.chance(35));
    return switch (random.below(6)) {
      case 0 -> new Request("PATCH", target, query, Request.MERGE_PATCH, patch, patch.toString());
      case 1 -> new Request("PATCH", target, query, Request.STRATEGIC_PATCH, withDirective(patch), patch.toString());
      case 2 -> {
        var operations = Json.MAPPER.createArrayNode();
        Json.difference(before, intended).fieldNames().forEachRemaining(member ->
            operations.addObject().put("op", "add").put("path", "/" + member).set("value", intended.get(member)));
        yield new Request("PATCH", target, query, Request.JSON_PATCH, operations.addAll(changes), changes.toString());
      }
      case 3 -> new Request("PATCH", target, query + (random.chance(60) ? "&force=true" : ""), Request.APPLY, object,
          changes.toString());
      default -> new Request("PUT", target, query, Request.JSON, identified(patch, intended), changes.toString());
    };
  }

  /** Replaces a struct or map instead of merging it. */
  private ObjectNode withDirective(ObjectNode patch) {
    JsonNode inner = patch;
    while (inner.isObject() && !inner.isEmpty() && inner.elements().next().isObject()) {
      inner = inner.elements().next();
    }
    if (random.chance(10) && !patch.has("metadata") && !inner.equals(patch)) {
      ((ObjectNode) inner).put("$patch", random.pick(List.of("replace", "delete")));
    }
    return patch;
  }

  /** An update names its object even if there is none, and sometimes has no resourceVersion or an old one. */
  private ObjectNode identified(ObjectNode patch, ObjectNode object) {
    patch.setAll(object.deepCopy().retain("apiVersion", "kind"));
    if (!patch.has("metadata")) {
      var metadata = patch.putObject("metadata").put("name", object.at("/metadata/name").asText());
      if (random.chance(12)) {
        metadata.put("resourceVersion", random.chance(25) ? "1" : null);
      }
    }
    return patch;
  }

  private Request removal() {
    if (subject.entry().path("subresources").has("eviction") && random.chance(50)) {
      return subresource("eviction");
    }
    var options = Json.object().put("apiVersion", "v1").put("kind", "DeleteOptions");
    var shape = Schema.load().kind("v1", "DeleteOptions").orElseThrow().shape();
    var changes = mutator.mutate(options, shape, ".*", random.below(3));
    return new Request("DELETE", path, "", Request.JSON, options, changes.toString());
  }

  private String query(boolean dryRun) {
    return "fieldManager=" + random.pick(List.of("first", "second")) + (dryRun ? Request.DRY_RUN : "")
        + (random.chance(5) ? "&fieldValidation=Strict" : "");
  }
}
