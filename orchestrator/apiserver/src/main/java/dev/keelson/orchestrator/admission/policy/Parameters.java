package dev.keelson.orchestrator.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.selector.LabelSelector;
import java.util.List;
import java.util.Optional;

/** Finds the parameter objects of a policy binding. */
record Parameters(Lookup lookup) {
  /**
   * What was found.
   *
   * @param found the policy is evaluated with each; an empty one stands for null
   * @param isMissing whether there are none although there have to be
   */
  record Found(List<Optional<ObjectNode>> found, boolean isMissing) {}

  /** @param namespace of the write; parameters are there, unless the reference names another one */
  Found of(JsonNode kind, JsonNode reference, String namespace) {
    if (!kind.isObject() || !reference.isObject()) {
      return new Found(List.of(Optional.empty()), false);
    }
    var found = find(kind, reference, reference.path("namespace").asText(namespace));
    boolean required = !reference.path("parameterNotFoundAction").asText().equals("Allow");
    return new Found(found.stream().map(Optional::of).toList(), found.isEmpty() && required);
  }

  static String group(JsonNode kind) {
    var version = kind.path("apiVersion").asText();
    return version.contains("/") ? version.substring(0, version.indexOf('/')) : "";
  }

  private List<ObjectNode> find(JsonNode kind, JsonNode reference, String namespace) {
    var group = group(kind);
    var plural = lookup.plural(group, kind.path("kind").asText());
    if (plural.isEmpty()) {
      return List.of();
    }
    var name = reference.path("name").asText();
    if (!name.isEmpty()) {
      return lookup.sure(group, plural.get(), namespace, name).stream().toList();
    }
    var selector = LabelSelector.of(reference.path("selector"));
    return lookup.list(group, plural.get(), lookup.isClusterScoped(group, plural.get()) ? "" : namespace).stream()
        .filter(object -> selector.matches(object.path("metadata").path("labels"))).toList();
  }
}
