package dev.keelson.orchestrator.admission.policy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.admissionregistration.v1.ParamKind;
import dev.keelson.orchestrator.types.admissionregistration.v1.ParamRef;
import java.util.List;
import java.util.Optional;

/** Finds the parameter objects of a policy binding. */
record ParameterResolver(Lookup lookup) {
  /**
   * The result of the search.
   *
   * @param found the parameter objects; the policy is evaluated once for each, and an empty element means null
   * @param error why the binding cannot be evaluated; the policy's failurePolicy decides what follows
   */
  record Found(List<Optional<ObjectNode>> found, Optional<String> error) {}

  /** @param namespace the write's namespace, which is searched unless the reference names another */
  Found resolve(ParamKind kind, ParamRef reference, String namespace) {
    if (!kind.isPresent() || !reference.isPresent()) {
      return new Found(List.of(Optional.empty()), Optional.empty());
    }
    var group = GroupVersion.of(kind.apiVersion()).group();
    var plural = lookup.plural(group, kind.kind());
    if (plural.isEmpty()) {
      return failed("the paramKind " + TextNode.valueOf(kind.kind())
          + " is unknown; create its CustomResourceDefinition");
    }
    boolean namespaced = !lookup.isClusterScoped(group, plural.get());
    var searched = !namespaced ? "" : reference.hasNamespace() ? reference.namespace() : namespace;
    if (namespaced && searched.isEmpty()) {
      return failed("the parameters are namespaced and the object is not; set paramRef.namespace");
    }
    var found = find(group, plural.get(), reference, searched);
    if (found.isEmpty() && !reference.parameterNotFoundAction().orElse("").equals("Allow")) {
      return failed("no params found for policy binding with `Deny` parameterNotFoundAction");
    }
    return new Found(found.stream().map(Optional::of).toList(), Optional.empty());
  }

  private static Found failed(String why) {
    return new Found(List.of(), Optional.of("failed to configure binding: " + why));
  }

  private List<ObjectNode> find(String group, String plural, ParamRef reference, String namespace) {
    var name = reference.name();
    if (!name.isEmpty()) {
      return lookup.findOrRead(group, plural, namespace, name).stream().toList();
    }
    var selector = LabelSelector.of(reference.selector());
    return lookup.list(group, plural, namespace).stream()
        .filter(object -> selector.matches(ApiObject.of(object).metadata().labels())).toList();
  }
}
