package dev.keelson.agent.pod.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.object.Metadata;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Resolves the environment variables of one container. */
record Variables(ObjectNode pod, JsonNode container, Addresses addresses, ReferencedObjects objects,
    Map<String, String> allocatable, KeyReferences keys) {

  /** Adds what an item of {@code envFrom} brings. */
  void importInto(Map<String, String> all, JsonNode item, TextBudget budget)
      throws ConfigFailure, InterruptedException {
    var prefix = item.path("prefix").asText("");
    for (var source : Source.values()) {
      var reference = item.path(source.field() + "Ref");
      if (reference.isObject()) {
        for (var each : contents(source, reference).orElseGet(TreeMap::new).entrySet()) {
          all.put(budget.take(prefix + each.getKey()), budget.take(text(each.getValue())));
        }
      }
    }
  }

  /**
   * The value of an item of {@code env}; empty when it comes from something that is not there and need not be.
   *
   * @param known the variables before it
   */
  Optional<String> value(JsonNode item, Map<String, String> known) throws ConfigFailure, InterruptedException {
    var from = item.path("valueFrom");
    if (from.has("fieldRef")) {
      return Optional.of(PodFields.value(pod, from.path("fieldRef").path("fieldPath").asText(), addresses));
    }
    if (from.has("resourceFieldRef")) {
      var reference = from.path("resourceFieldRef");
      var named = ResourceFields.container(pod, reference.path("containerName").asText("")).orElse(container);
      return Optional.of(ResourceFields.value(pod, named, reference, allocatable));
    }
    if (from.has(KeyReferences.FILE_FIELD)) {
      return keys.fromFile(from.path(KeyReferences.FILE_FIELD));
    }
    for (var source : Source.values()) {
      var reference = from.path(source.field() + "KeyRef");
      if (reference.isObject()) {
        return keys.fromObject(source, reference);
      }
    }
    return Optional.of(Expansion.expand(item.path("value").asText(""), known));
  }

  private Optional<SortedMap<String, byte[]>> contents(Source source, JsonNode reference)
      throws ConfigFailure, InterruptedException {
    var key = new ObjectKey(Metadata.namespace(pod), reference.path("name").asText());
    return source.contents(objects, key, KeyReferences.isOptional(reference));
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
