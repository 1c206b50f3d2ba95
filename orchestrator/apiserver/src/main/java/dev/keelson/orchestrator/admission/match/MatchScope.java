package dev.keelson.orchestrator.admission.match;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.admissionregistration.v1.MatchPolicyType;
import dev.keelson.orchestrator.types.admissionregistration.v1.MatchResources;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingWebhook;
import dev.keelson.orchestrator.types.admissionregistration.v1.NamedRuleWithOperations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects the writes that a webhook, a policy or a binding applies to.
 *
 * @param rules the resource rules; absent matches all writes, an empty list none
 * @param exceptions the rules that exclude writes
 * @param exact whether the match policy is Exact rather than Equivalent
 * @param object the selector for the labels of the new or the old object
 * @param namespace the selector for the labels of the object's namespace
 */
public record MatchScope(
    Optional<List<NamedRuleWithOperations>> rules, List<NamedRuleWithOperations> exceptions, boolean exact,
    LabelSelector object, LabelSelector namespace) {
  /** Returns a webhook's scope. Without rules it matches nothing; some servers add their rules at startup. */
  public static MatchScope ofWebhook(MutatingWebhook webhook) {
    var rules = webhook.rules().stream().map(rule -> NamedRuleWithOperations.of(rule.json())).toList();
    return new MatchScope(Optional.of(rules), List.of(), webhook.matchPolicy() == MatchPolicyType.EXACT,
        webhook.hasObjectSelector() ? LabelSelector.of(webhook.objectSelector()) : LabelSelector.EVERYTHING,
        webhook.hasNamespaceSelector() ? LabelSelector.of(webhook.namespaceSelector()) : LabelSelector.EVERYTHING);
  }

  /** Returns the scope of a policy or binding. Without rules it matches everything. */
  public static MatchScope ofResources(MatchResources match) {
    return new MatchScope(match.resourceRules().isEmpty() ? Optional.empty() : Optional.of(match.resourceRules()),
        match.excludeResourceRules(), match.matchPolicy() == MatchPolicyType.EXACT,
        match.hasObjectSelector() ? LabelSelector.of(match.objectSelector()) : LabelSelector.EVERYTHING,
        match.hasNamespaceSelector() ? LabelSelector.of(match.namespaceSelector()) : LabelSelector.EVERYTHING);
  }

  /** Returns the resource version in which the write matches; empty if it does not match. */
  public Optional<Resource> matchVersion(Review review, Lookup lookup) {
    var found = matchedVersion(review, lookup);
    return found.isPresent() && isSelected(review) && isNamespaceSelected(review, lookup) ? found : Optional.empty();
  }

  private Optional<Resource> matchedVersion(Review review, Lookup lookup) {
    var requested = review.subject().requested();
    var versions = exact ? List.of(requested)
        : Stream.concat(Stream.of(requested), lookup.converter().versionsOf(requested).stream()).distinct().toList();
    if (versions.stream().anyMatch(version -> Rules.anyMatches(exceptions, review, version))) {
      return Optional.empty();
    }
    return versions.stream().filter(version -> rules.isEmpty() || Rules.anyMatches(rules.get(), review, version))
        .findFirst();
  }

  private boolean isSelected(Review review) {
    return object.isEverything() || matchesLabels(review.object(), object) || matchesLabels(review.old(), object);
  }

  /** A cluster-scoped object always matches, except for a Namespace, which is matched by its own labels. */
  private boolean isNamespaceSelected(Review review, Lookup lookup) {
    if (namespace.isEverything()) {
      return true;
    }
    if (review.subject().resource().qualified().equals("namespaces")) {
      // A write to a subresource can change the labels too, and must not exempt itself by that.
      boolean stored = review.object().isEmpty() || !review.subject().subresource().isEmpty();
      return matchesLabels(stored ? review.old() : review.object(), namespace);
    }
    var name = review.subject().namespace();
    return name.isEmpty() || matchesLabels(lookup.viewOrRead("", "namespaces", "", name), namespace);
  }

  private static boolean matchesLabels(Optional<? extends JsonNode> object, LabelSelector selector) {
    return object.filter(each -> selector.matches(ApiObject.of(each).metadata().labels())).isPresent();
  }
}
