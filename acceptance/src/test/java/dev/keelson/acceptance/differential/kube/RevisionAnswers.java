package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.IntStream;

/** Reduces the answers of {@link RevisionEpisodes} to what both servers must agree on. */
final class RevisionAnswers {
  private RevisionAnswers() {}

  static List<Answer> of(Episode episode, List<Answer> answers) {
    var group = episode.subject().definition().at("/spec/group").asText();
    return IntStream.range(0, answers.size()).mapToObj(i -> answers.get(i).isSuccess()
        ? answers.get(i).with(essence(answers.get(i).body().deepCopy(), group)) : answers.get(i)).toList();
  }

  private static JsonNode essence(ObjectNode body, String group) {
    if (body.has("openapi")) {
      return openApi(body);
    }
    switch (body.path("kind").asText()) {
      case "CustomResourceDefinition" -> body.retain("status").withObject("/status").retain("storedVersions");
      case "APIGroupDiscoveryList" -> body.withArray("/items")
          .removeIf(item -> !item.at("/metadata/name").asText().equals(group))
          .forEach(item -> ((ObjectNode) item).remove("metadata"));
      // Keelson does not describe the column Name.
      case "Table" -> body.withObject("/columnDefinitions/0").remove("description");
      default -> { }
    }
    // Other episodes compare these. Kubernetes loses the managers when their fields leave the schema.
    body.findValues("metadata").stream().filter(JsonNode::isObject).forEach(metadata ->
        ((ObjectNode) metadata).remove(List.of("resourceVersion", "managedFields", "continue")));
    return body;
  }

  /** The paths with their actions, and the definition's own types without the fields that all types have. */
  private static JsonNode openApi(JsonNode document) {
    var essence = Json.object();
    document.path("paths").forEachEntry((path, methods) ->
        methods.findValuesAsText("x-kubernetes-action").stream().sorted().forEach(essence.putArray(path)::add));
    document.at("/components/schemas").forEachEntry((name, schema) -> {
      if (name.startsWith("org.example.")) {
        schema.withObject("/properties").remove(List.of("apiVersion", "kind", "metadata", "items"));
        essence.set(name, name.endsWith("Set") ? ((ObjectNode) schema).without("description") : schema);
      }
    });
    return essence;
  }
}
