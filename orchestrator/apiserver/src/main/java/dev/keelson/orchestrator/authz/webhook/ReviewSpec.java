package dev.keelson.orchestrator.authz.webhook;

import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.cel.CelEnvironment;
import dev.keelson.orchestrator.cel.Values;
import dev.keelson.orchestrator.cel.type.DeclType;
import dev.keelson.orchestrator.types.authorization.v1.ResourceAttributes;
import dev.keelson.orchestrator.types.authorization.v1.SubjectAccessReviewSpec;
import dev.keelson.orchestrator.types.meta.v1.FieldSelectorRequirement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts a request to the spec of a SubjectAccessReview, for a webhook and for its match conditions. */
final class ReviewSpec {
  private ReviewSpec() {}

  /** Returns the CEL environment that declares {@link #variables}. */
  static CelEnvironment language() {
    var texts = DeclType.list(DeclType.TEXT, 0);
    var resource = strings("namespace", "verb", "group", "version", "resource", "subresource", "name");
    resource.putAll(Map.of("fieldSelector", DeclType.ANY, "labelSelector", DeclType.ANY));
    var spec = strings("user", "uid");
    spec.putAll(Map.of("groups", texts, "extra", DeclType.map(texts, 0),
        "resourceAttributes", DeclType.object("kubernetes.ResourceAttributes", resource, 2),
        "nonResourceAttributes", DeclType.object("kubernetes.NonResourceAttributes", strings("path", "verb"), 2)));
    return new CelEnvironment(Map.of("request", DeclType.object("kubernetes.SubjectAccessReviewSpec", spec, 2)));
  }

  private static Map<String, DeclType> strings(String... names) {
    var fields = new HashMap<String, DeclType>();
    Stream.of(names).forEach(name -> fields.put(name, DeclType.TEXT));
    return fields;
  }

  /** Returns the CEL variables. Empty fields are present, so that expressions need no {@code has()} for them. */
  static Map<String, Object> variables(Attributes request) {
    return Map.of("request", Values.of(complete(request, "v1").json()));
  }

  /** Returns the spec without empty fields, as kube-apiserver sends it. */
  static SubjectAccessReviewSpec of(Attributes request, String version) {
    var spec = complete(request, version).omitEmpty();
    spec.resourceAttributes().toOptional().ifPresent(ResourceAttributes::omitEmpty);
    return spec;
  }

  private static SubjectAccessReviewSpec complete(Attributes request, String version) {
    var user = request.user();
    var spec = SubjectAccessReviewSpec.empty().setUser(user.name()).setUid(user.uid());
    if (!version.equals("v1beta1")) {
      spec.setGroups(user.groups());
    } else if (!user.groups().isEmpty()) {
      user.groups().forEach(spec.tree().putArray("group")::add); // the field's name in v1beta1
    }
    spec.setExtra(user.extra());
    if (!request.isResource()) {
      spec.editNonResourceAttributes().setPath(request.path()).setVerb(request.verb());
      return spec;
    }
    var resource = spec.editResourceAttributes().setNamespace(request.namespace())
        .setVerb(request.verb()).setGroup(request.group()).setVersion(request.version())
        .setResource(request.resource()).setSubresource(request.subresource()).setName(request.name());
    // Leaving a requirement out only makes the request look broader. Values with escapes were not parsed, so they are
    // left out.
    new TreeMap<>(request.selected()).forEach((field, value) -> {
      if (!value.contains("\\")) {
        resource.editFieldSelector().editRequirements()
            .add(FieldSelectorRequirement.empty().setKey(field).setOperator("In").setValues(List.of(value)));
      }
    });
    return spec;
  }
}
