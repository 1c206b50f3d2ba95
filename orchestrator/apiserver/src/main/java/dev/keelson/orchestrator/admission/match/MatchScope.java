package dev.keelson.orchestrator.admission.match;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.selector.LabelSelector;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which writes a webhook, a policy or a binding applies to.
 *
 * @param rules each with operations, groups, versions and resources; missing for all writes, empty for none
 * @param exceptions what is left out all the same
 * @param exact whether rules name the version that the client speaks, not any version of the same objects
 * @param object labels of the object, or of the one that it replaces
 * @param namespace labels of the object's namespace
 */
public record MatchScope(
    JsonNode rules, JsonNode exceptions, boolean exact, LabelSelector object, LabelSelector namespace) {
  /** Of a webhook; one without rules is for nothing yet: some servers write their own when they start. */
  public static MatchScope ofWebhook(JsonNode webhook) {
    var rules = webhook.path("rules");
    return new MatchScope(rules.isArray() ? rules : JsonNodeFactory.instance.arrayNode(), MissingNode.getInstance(),
        isExact(webhook), selector(webhook, "objectSelector"), selector(webhook, "namespaceSelector"));
  }

  /** Of a policy or a binding (MatchResources); one that says nothing means all. */
  public static MatchScope ofResources(JsonNode match) {
    var rules = match.path("resourceRules");
    return new MatchScope(rules.isEmpty() ? MissingNode.getInstance() : rules, match.path("excludeResourceRules"),
        isExact(match), selector(match, "objectSelector"), selector(match, "namespaceSelector"));
  }

  private static boolean isExact(JsonNode owner) {
    return owner.path("matchPolicy").asText().equals("Exact");
  }

  private static LabelSelector selector(JsonNode owner, String field) {
    return owner.path(field).isObject() ? LabelSelector.of(owner.path(field)) : LabelSelector.EVERYTHING;
  }

  /** In which version a write is of interest; empty when it is of none. */
  public Optional<Resource> of(Review review, Lookup lookup) {
    var found = form(review, lookup);
    return found.isPresent() && isSelected(review) && isNamespaceSelected(review, lookup) ? found : Optional.empty();
  }

  private Optional<Resource> form(Review review, Lookup lookup) {
    var requested = review.subject().requested();
    var forms = exact ? List.of(requested)
        : Stream.concat(Stream.of(requested), lookup.forms().of(requested).stream()).distinct().toList();
    if (forms.stream().anyMatch(as -> Rules.any(exceptions, review, as))) {
      return Optional.empty();
    }
    return forms.stream().filter(as -> rules.isMissingNode() || Rules.any(rules, review, as)).findFirst();
  }

  private boolean isSelected(Review review) {
    return object.isEverything() || has(review.object(), object) || has(review.old(), object);
  }

  /** What is in no namespace is never left out; a namespace is judged by its own labels. */
  private boolean isNamespaceSelected(Review review, Lookup lookup) {
    if (namespace.isEverything()) {
      return true;
    }
    if (review.subject().resource().qualified().equals("namespaces")) {
      // A write to a subresource can change the labels too, and must not exempt itself by that.
      boolean stored = review.object().isEmpty() || !review.subject().subresource().isEmpty();
      return has(stored ? review.old() : review.object(), namespace);
    }
    var name = review.subject().namespace();
    return name.isEmpty() || has(lookup.sureView("", "namespaces", "", name), namespace);
  }

  private static boolean has(Optional<? extends JsonNode> object, LabelSelector selector) {
    return object.filter(there -> selector.matches(there.path("metadata").path("labels"))).isPresent();
  }
}
