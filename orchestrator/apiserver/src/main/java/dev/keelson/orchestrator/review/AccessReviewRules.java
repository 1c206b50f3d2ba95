package dev.keelson.orchestrator.review;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.authorization.v1.ResourceAttributesField;
import dev.keelson.orchestrator.rules.fields.authorization.v1.SubjectAccessReviewField;
import dev.keelson.orchestrator.rules.fields.meta.v1.LabelSelectorRequirementField;
import dev.keelson.orchestrator.rules.meta.LabelSelectors;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.authorization.v1.SubjectAccessReview;
import java.util.ArrayList;
import java.util.List;

/** Validates the three kinds of access reviews. */
final class AccessReviewRules {
  private AccessReviewRules() {}

  /** Throws a refusal with status 422 if the review is invalid. */
  static void check(String kind, String namespace, SubjectAccessReview review, Release release) {
    var errors = new ArrayList<FieldError>();
    var value = SubjectAccessReviewField.of(FieldValue.of(review.json(), errors, release));
    var spec = value.spec();
    checkAttributes(spec.resourceAttributes(), spec.nonResourceAttributes());
    if (!kind.startsWith("Self") && spec.user().blank() && spec.groups().blank()) {
      spec.user().invalid("at least one of user or group must be specified");
    }
    boolean local = kind.startsWith("Local");
    if (!value.legacyRules() && !List.of("namespace", "managedFields").containsAll(value.metadata().keys())) {
      value.metadata().invalid(inGoOrder(review.editMetadata().tree()),
          local ? "must be empty except for namespace" : "must be empty");
    }
    if (local && spec.resourceAttributes().present() && !spec.resourceAttributes().namespace().is(namespace)) {
      spec.resourceAttributes().namespace().invalid("must match metadata.namespace");
    }
    if (local && spec.nonResourceAttributes().present()) {
      spec.nonResourceAttributes().invalid("disallowed on this kind of request");
    }
    if (!errors.isEmpty()) {
      throw Refusals.invalid("authorization.k8s.io", "", "", errors); // Kubernetes names no kind here
    }
  }

  private static void checkAttributes(ResourceAttributesField resource, FieldValue path) {
    if (resource.present() && path.present()) {
      path.invalid("cannot be specified in combination with resourceAttributes");
    }
    if (!resource.present() && !path.present()) {
      resource.orEmptyMap().invalid("exactly one of nonResourceAttributes or resourceAttributes must be specified");
    }
    if (resource.legacyRules()) {
      return;
    }
    var fields = resource.fieldSelector();
    requireOneForm(fields, fields.rawSelector(), fields.requirements());
    for (var requirement : fields.requirements()) {
      if (requirement.key().blank()) {
        requirement.key().required("must be specified");
      }
      LabelSelectors.valueCount(LabelSelectorRequirementField.of(requirement));
    }
    var labels = resource.labelSelector();
    requireOneForm(labels, labels.rawSelector(), labels.requirements());
    labels.requirements().forEach(LabelSelectors::requirementWithAnyOperator);
  }

  private static void requireOneForm(FieldValue selector, FieldValue raw, FieldValue requirements) {
    if (!raw.blank() && !requirements.blank()) {
      raw.invalid("may not specified at the same time as requirements");
    }
    if (selector.present() && raw.blank() && requirements.blank()) {
      requirements.required("when " + selector.path() + " is specified, requirements or rawSelector is required");
    }
  }

  /** Orders the fields like Go's struct, for the error message: the request's namespace was added last. */
  private static ObjectNode inGoOrder(ObjectNode metadata) {
    return metadata.deepCopy().retain("name", "generateName", "namespace").setAll(metadata);
  }
}
