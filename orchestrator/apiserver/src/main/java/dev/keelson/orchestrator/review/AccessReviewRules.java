package dev.keelson.orchestrator.review;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.LabelSelectors;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import java.util.ArrayList;
import java.util.List;

/** Validates the three kinds of access reviews. */
final class AccessReviewRules {
  private AccessReviewRules() {}

  /** @throws dev.keelson.orchestrator.status.Refusal 422 */
  static void check(String kind, String namespace, ObjectNode review, Release release) {
    var errors = new ArrayList<FieldError>();
    var value = FieldValue.of(review, errors, release);
    var spec = value.at("spec");
    attributes(spec.at("resourceAttributes"), spec.at("nonResourceAttributes"));
    if (!kind.startsWith("Self") && spec.at("user").blank() && spec.at("groups").blank()) {
      spec.at("user").invalid("at least one of user or group must be specified");
    }
    boolean local = kind.startsWith("Local");
    if (value.exact() && !List.of("namespace", "managedFields").containsAll(value.at("metadata").keys())) {
      value.at("metadata").invalid(inGoOrder(review.withObjectProperty("metadata")),
          local ? "must be empty except for namespace" : "must be empty");
    }
    if (local && spec.at("resourceAttributes").present() && !spec.at("resourceAttributes", "namespace").is(namespace)) {
      spec.at("resourceAttributes", "namespace").invalid("must match metadata.namespace");
    }
    if (local && spec.at("nonResourceAttributes").present()) {
      spec.at("nonResourceAttributes").invalid("disallowed on this kind of request");
    }
    if (!errors.isEmpty()) {
      throw Refusals.invalid("authorization.k8s.io", "", "", errors); // Kubernetes names no kind here
    }
  }

  private static void attributes(FieldValue resource, FieldValue path) {
    if (resource.present() && path.present()) {
      path.invalid("cannot be specified in combination with resourceAttributes");
    }
    if (!resource.present() && !path.present()) {
      resource.orEmptyMap().invalid("exactly one of nonResourceAttributes or resourceAttributes must be specified");
    }
    if (!resource.exact()) {
      return;
    }
    for (var requirement : requirements(resource.at("fieldSelector"))) {
      if (requirement.at("key").blank()) {
        requirement.at("key").required("must be specified");
      }
      LabelSelectors.valueCount(requirement);
    }
    requirements(resource.at("labelSelector")).forEach(LabelSelectors::requirementWithAnyOperator);
  }

  private static List<FieldValue> requirements(FieldValue selector) {
    var raw = selector.at("rawSelector");
    var requirements = selector.at("requirements");
    if (!raw.blank() && !requirements.blank()) {
      raw.invalid("may not specified at the same time as requirements");
    }
    if (selector.present() && raw.blank() && requirements.blank()) {
      requirements.required("when " + selector.path() + " is specified, requirements or rawSelector is required");
    }
    return requirements.items();
  }

  /** The request's namespace was added last. */
  private static ObjectNode inGoOrder(ObjectNode metadata) {
    return metadata.deepCopy().retain("name", "generateName", "namespace").setAll(metadata);
  }
}
