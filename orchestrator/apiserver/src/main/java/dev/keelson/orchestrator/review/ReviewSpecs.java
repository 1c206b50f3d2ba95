package dev.keelson.orchestrator.review;

import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.selector.FieldSelector;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.authorization.v1.FieldSelectorAttributes;
import dev.keelson.orchestrator.types.authorization.v1.SubjectAccessReview;
import dev.keelson.orchestrator.user.User;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads the spec of a review. */
final class ReviewSpecs {
  private ReviewSpecs() {}

  static User user(SubjectAccessReview review) {
    var spec = review.spec();
    var extra = new LinkedHashMap<String, List<String>>();
    spec.extra().forEach((key, values) -> extra.put(key, List.copyOf(values)));
    return new User(spec.user(), spec.uid(), List.copyOf(spec.groups()), extra);
  }

  static Attributes attributes(SubjectAccessReview review, User user) {
    var resource = review.spec().resourceAttributes();
    var path = review.spec().nonResourceAttributes();
    return resource.isPresent()
        ? new Attributes(user, resource.verb(), resource.group(), resource.version(), resource.resource(),
            resource.subresource(), resource.namespace(), resource.name(), "", selected(resource.fieldSelector()))
        : Attributes.ofPath(user, path.verb(), path.path());
  }

  /** Returns the fields that the selector fixes to exactly one value. Authorizers use no other requirement. */
  private static Map<String, String> selected(FieldSelectorAttributes fieldSelector) {
    var selected = new HashMap<>(Attributes.selected(fieldSelector.rawSelector()));
    for (var requirement : fieldSelector.requirements()) {
      if (requirement.operator().equals("In") && requirement.values().size() == 1) {
        selected.put(requirement.key(), requirement.values().getFirst());
      }
    }
    return selected;
  }

  /** Returns a message for each unusable selector. Ignoring one broadens the request, so the decision stays safe. */
  static List<String> ignoredSelectors(SubjectAccessReview review) {
    var resource = review.spec().resourceAttributes();
    var ignored = new ArrayList<String>();
    var fields = resource.fieldSelector();
    ignored("fieldSelector", parses(fields.rawSelector(), FieldSelector::parse), fields.requirements(), requirement ->
        List.of("In", "NotIn").contains(requirement.operator()) && requirement.values().size() == 1)
        .ifPresent(ignored::add);
    var labels = resource.labelSelector();
    ignored("labelSelector", parses(labels.rawSelector(), LabelSelector::parse), labels.requirements(), requirement ->
        List.of("In", "NotIn", "Exists", "DoesNotExist").contains(requirement.operator()))
        .ifPresent(ignored::add);
    return ignored;
  }

  private static <R> Optional<String> ignored(String field, boolean parses, List<R> requirements, Predicate<R> usable) {
    if (parses && requirements.stream().allMatch(usable)) {
      return Optional.empty();
    }
    var extent = requirements.stream().anyMatch(usable) ? " partially" : "";
    return Optional.of("spec.resourceAttributes." + field + extent + " ignored due to parse error");
  }

  private static boolean parses(String selector, Consumer<String> parser) {
    try {
      parser.accept(selector);
      return true;
    } catch (Refusal _) {
      return false;
    }
  }
}
