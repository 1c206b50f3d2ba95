package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.schema.Kind;
import dev.keelson.orchestrator.schema.Schema;
import java.util.List;
import java.util.Locale;

/** A kind under test: an entry of the files in {@code differential/kinds}, or a custom kind with its definition. */
record Subject(String id, JsonNode entry) {
  private static final List<String> FILES = List.of("pods", "workloads", "config", "network", "storage", "access",
      "extensions", "devices");

  static List<Subject> all() {
    return FILES.stream().flatMap(file -> Json.yaml("kinds/" + file + ".yaml").properties().stream())
        .map(entry -> new Subject(entry.getKey(), entry.getValue())).toList();
  }

  Kind kind() {
    return Schema.load().kind(entry.path("apiVersion").asText(), id.replaceFirst("\\..*", "")).orElseThrow();
  }

  /** Each kind has its own, so that quotas and limit ranges affect no other kind. */
  String namespace() {
    return id.toLowerCase(Locale.ROOT).replace('.', '-');
  }

  String collection() {
    var kind = kind();
    return (kind.group().isEmpty() ? "/api/" : "/apis/") + kind.apiVersion()
        + (kind.clusterScoped() ? "" : "/namespaces/" + namespace()) + "/" + entry.path("resource").asText();
  }

  /** The kind's share of the requests. */
  int weight() {
    return entry.path("weight").asInt(1);
  }

  /** If not, as for reviews, all requests are creations and dry runs. */
  boolean isStored() {
    return entry.path("stored").asBoolean(true);
  }

  /** Objects of the kind configure the server, so only the unchanged ones are stored. All else is a dry run. */
  boolean configuresServer() {
    return entry.path("configuresServer").asBoolean();
  }

  /** The condition that the server itself adds to a new object; empty if there is none. */
  String awaitedCondition() {
    return entry.path("awaitedCondition").asText();
  }

  /** The CustomResourceDefinition; missing for a built-in kind. */
  JsonNode definition() {
    return entry.path("definition");
  }
}
