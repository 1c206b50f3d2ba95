package dev.keelson.orchestrator.review;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.selector.FieldSelector;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.status.Refusal;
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
final class Question {
  private Question() {}

  static User user(ObjectNode review) {
    var spec = review.path("spec");
    var name = spec.path("user").asText("");
    var extra = new LinkedHashMap<String, List<String>>();
    spec.path("extra").properties().forEach(each -> extra.put(each.getKey(), texts(each.getValue())));
    return new User(name, spec.path("uid").asText(""), texts(spec.path("groups")), extra);
  }

  private static List<String> texts(JsonNode array) {
    var texts = new ArrayList<String>();
    array.forEach(each -> texts.add(each.asText()));
    return texts;
  }

  static Attributes attributes(ObjectNode review, User user) {
    var resource = review.path("spec").path("resourceAttributes");
    var path = review.path("spec").path("nonResourceAttributes");
    return resource.isObject()
        ? new Attributes(user, text(resource, "verb"), text(resource, "group"), text(resource, "version"),
            text(resource, "resource"), text(resource, "subresource"), text(resource, "namespace"),
            text(resource, "name"), "", selected(resource.path("fieldSelector")))
        : Attributes.ofPath(user, text(path, "verb"), text(path, "path"));
  }

  /** Requirements of exactly one value; those that leave more open narrow nothing that is asked for here. */
  private static Map<String, String> selected(JsonNode fieldSelector) {
    var selected = new HashMap<>(Attributes.selected(text(fieldSelector, "rawSelector")));
    for (var requirement : fieldSelector.path("requirements")) {
      if (text(requirement, "operator").equals("In") && requirement.path("values").size() == 1) {
        selected.put(text(requirement, "key"), requirement.path("values").path(0).asText());
      }
    }
    return selected;
  }

  /** Says which selectors cannot be used. Without them the question is broader, so the answer stays safe. */
  static List<String> ignoredSelectors(ObjectNode review) {
    var resource = review.path("spec").path("resourceAttributes");
    var ignored = new ArrayList<String>();
    ignored(resource, "fieldSelector", FieldSelector::parse, requirement ->
        List.of("In", "NotIn").contains(text(requirement, "operator")) && requirement.path("values").size() == 1)
        .ifPresent(ignored::add);
    ignored(resource, "labelSelector", LabelSelector::parse, requirement ->
        List.of("In", "NotIn", "Exists", "DoesNotExist").contains(text(requirement, "operator")))
        .ifPresent(ignored::add);
    return ignored;
  }

  private static Optional<String> ignored(
      JsonNode resource, String field, Consumer<String> parser, Predicate<JsonNode> usable) {
    var requirements = resource.path(field).path("requirements");
    if (parses(resource.path(field), parser) && requirements.valueStream().allMatch(usable)) {
      return Optional.empty();
    }
    var extent = requirements.valueStream().anyMatch(usable) ? " partially" : "";
    return Optional.of("spec.resourceAttributes." + field + extent + " ignored due to parse error");
  }

  private static boolean parses(JsonNode selector, Consumer<String> parser) {
    try {
      parser.accept(text(selector, "rawSelector"));
      return true;
    } catch (Refusal _) {
      return false;
    }
  }

  private static String text(JsonNode node, String field) {
    return node.path(field).asText("");
  }
}
