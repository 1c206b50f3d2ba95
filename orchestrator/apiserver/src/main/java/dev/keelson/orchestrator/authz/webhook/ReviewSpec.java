package dev.keelson.orchestrator.authz.webhook;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.cel.Language;
import dev.keelson.orchestrator.cel.Values;
import dev.keelson.orchestrator.cel.type.Declared;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A request as the spec of a SubjectAccessReview, for a webhook and for its match conditions. */
final class ReviewSpec {
  private ReviewSpec() {}

  /** For expressions over {@link #variables}. */
  static Language language() {
    var texts = Declared.list(Declared.TEXT, 0);
    var resource = strings("namespace", "verb", "group", "version", "resource", "subresource", "name");
    resource.putAll(Map.of("fieldSelector", Declared.ANY, "labelSelector", Declared.ANY));
    var spec = strings("user", "uid");
    spec.putAll(Map.of("groups", texts, "extra", Declared.map(texts, 0),
        "resourceAttributes", Declared.object("kubernetes.ResourceAttributes", resource, 2),
        "nonResourceAttributes", Declared.object("kubernetes.NonResourceAttributes", strings("path", "verb"), 2)));
    return new Language(Map.of("request", Declared.object("kubernetes.SubjectAccessReviewSpec", spec, 2)));
  }

  private static Map<String, Declared> strings(String... names) {
    var fields = new HashMap<String, Declared>();
    Stream.of(names).forEach(name -> fields.put(name, Declared.TEXT));
    return fields;
  }

  /** Empty fields are present, so that expressions need no {@code has()} for them. */
  static Map<String, Object> variables(Attributes request) {
    return Map.of("request", Values.of(complete(request, "v1"), MissingNode.getInstance()));
  }

  /** Without empty fields, as kube-apiserver sends it. */
  static ObjectNode json(Attributes request, String version) {
    return withoutEmpty(complete(request, version));
  }

  private static ObjectNode withoutEmpty(ObjectNode node) {
    node.removeIf(value -> value.isContainerNode() ? value.isEmpty() : value.asText().isEmpty());
    if (node.get("resourceAttributes") instanceof ObjectNode resource) {
      var _ = withoutEmpty(resource);
    }
    return node;
  }

  private static ObjectNode complete(Attributes request, String version) {
    var user = request.user();
    var spec = JsonNodeFactory.instance.objectNode().put("user", user.name()).put("uid", user.uid());
    user.groups().forEach(spec.putArray(version.equals("v1beta1") ? "group" : "groups")::add);
    var extra = spec.putObject("extra");
    user.extra().forEach((key, values) -> values.forEach(extra.putArray(key)::add));
    if (!request.isResource()) {
      spec.putObject("nonResourceAttributes").put("path", request.path()).put("verb", request.verb());
      return spec;
    }
    var resource = spec.putObject("resourceAttributes").put("namespace", request.namespace())
        .put("verb", request.verb()).put("group", request.group()).put("version", request.version())
        .put("resource", request.resource()).put("subresource", request.subresource()).put("name", request.name());
    // Leaving a requirement out only makes the request look broader. An escaped value was not parsed.
    new TreeMap<>(request.selected()).forEach((field, value) -> {
      if (!value.contains("\\")) {
        resource.withObjectProperty("fieldSelector").withArrayProperty("requirements").addObject()
            .put("key", field).put("operator", "In").putArray("values").add(value);
      }
    });
    return spec;
  }
}
