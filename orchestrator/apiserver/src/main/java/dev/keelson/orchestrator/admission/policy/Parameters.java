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
   * @param error why the binding cannot be evaluated; the policy's failurePolicy decides what follows
   */
  record Found(List<Optional<ObjectNode>> found, Optional<String> error) {}

  /** @param namespace of the write; parameters are there, unless the reference names another one */
  Found of(JsonNode kind, JsonNode reference, String namespace) {
    if (!kind.isObject() || !reference.isObject()) {
      return new Found(List.of(Optional.empty()), Optional.empty());
    }
    var group = group(kind);
    var plural = lookup.plural(group, kind.path("kind").asText());
    if (plural.isEmpty()) {
      return failed("the paramKind " + kind.path("kind") + " is unknown; create its CustomResourceDefinition");
    }
    boolean namespaced = !lookup.isClusterScoped(group, plural.get());
    var searched = namespaced ? reference.path("namespace").asText(namespace) : "";
    if (namespaced && searched.isEmpty()) {
      return failed("the parameters are namespaced and the object is not; set paramRef.namespace");
    }
    var found = find(group, plural.get(), reference, searched);
    if (found.isEmpty() && !reference.path("parameterNotFoundAction").asText().equals("Allow")) {
      return failed("no params found for policy binding with `Deny` parameterNotFoundAction");
    }
    return new Found(found.stream().map(Optional::of).toList(), Optional.empty());
  }

  private static Found failed(String why) {
    return new Found(List.of(), Optional.of("failed to configure binding: " + why));
  }

  static String group(JsonNode kind) {
    var version = kind.path("apiVersion").asText();
    return version.contains("/") ? version.substring(0, version.indexOf('/')) : "";
  }

  private List<ObjectNode> find(String group, String plural, JsonNode reference, String namespace) {
    var name = reference.path("name").asText();
    if (!name.isEmpty()) {
      return lookup.sure(group, plural, namespace, name).stream().toList();
    }
    var selector = LabelSelector.of(reference.path("selector"));
    return lookup.list(group, plural, namespace).stream()
        .filter(object -> selector.matches(object.path("metadata").path("labels"))).toList();
  }
}
