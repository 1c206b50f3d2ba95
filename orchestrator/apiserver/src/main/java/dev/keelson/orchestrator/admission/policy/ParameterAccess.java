package dev.keelson.orchestrator.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Permission;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import java.util.List;

/**
 * Requires the author of a policy or binding to be allowed to read its parameters, which messages and mutations can
 * reveal. As in Kubernetes, this cannot be disabled, and a refusal has the form of a validation error.
 */
public record ParameterAccess(Lookup lookup, Permission permission) implements Checker {
  private static final String GROUP = "admissionregistration.k8s.io";
  /** A policy or a kind that does not exist yet may turn out to be for any resource. */
  private static final String ANY = "*";

  @Override
  public void check(Review review) {
    if (!review.subject().resource().group().equals(GROUP) || review.object().isEmpty()) {
      return;
    }
    var spec = review.object().get().path("spec");
    if (spec.hasNonNull("paramKind") && changes(review, "/spec/paramKind")) {
      require(review, "paramKind", "get", spec.path("paramKind"), MissingNode.getInstance());
    }
    if (spec.hasNonNull("paramRef") && (changes(review, "/spec/paramRef") || changes(review, "/spec/policyName"))) {
      var policies = review.subject().resource().plural().replace("policybindings", "policies");
      var kind = lookup.read(GROUP, policies, "", spec.path("policyName").asText())
          .map(policy -> policy.at("/spec/paramKind")).orElse(MissingNode.getInstance());
      var reference = spec.path("paramRef");
      require(review, "paramRef", reference.path("name").asText("").isEmpty() ? "list" : "get", kind, reference);
    }
  }

  private static boolean changes(Review review, String pointer) {
    return !review.old().map(old -> old.at(pointer)).equals(review.object().map(object -> object.at(pointer)));
  }

  private void require(Review review, String field, String verb, JsonNode kind, JsonNode reference) {
    var group = kind.isObject() ? Parameters.group(kind) : ANY;
    var resource = kind.isObject() ? lookup.plural(group, kind.path("kind").asText()).orElse(ANY) : ANY;
    var namespace = lookup.isClusterScoped(group, resource) ? "" : reference.path("namespace").asText("");
    if (!permission.allows(review.user(), verb, group, resource, namespace, reference.path("name").asText(""))) {
      var why = "user \"%s\" needs the permission to %s the parameters: resource \"%s\" in API group \"%s\" %s"
          .formatted(review.user().name(), verb, resource, group,
              namespace.isEmpty() ? "at the cluster scope" : "in the namespace \"" + namespace + "\"");
      var remedy = resource.equals(ANY) ? "; to need less, first create the CRD, then the policy with a paramKind" : "";
      throw Refusals.invalid(GROUP, review.subject().resource().kind(), review.subject().name(),
          List.of(FieldError.forbidden("spec." + field, why + remedy)));
    }
  }
}
