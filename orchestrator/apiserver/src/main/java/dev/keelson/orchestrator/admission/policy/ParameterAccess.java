package dev.keelson.orchestrator.admission.policy;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.PermissionCheck;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.admissionregistration.v1.ParamKind;
import dev.keelson.orchestrator.types.admissionregistration.v1.ParamRef;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import java.util.List;

/**
 * Requires the author of a policy or binding to be allowed to read its parameters, which messages and mutations can
 * reveal. As in Kubernetes, this cannot be disabled, and a refusal has the form of a validation error.
 */
public record ParameterAccess(Lookup lookup, PermissionCheck permission) implements Checker {
  private static final String GROUP = "admissionregistration.k8s.io";
  /** A policy or a kind that does not exist yet may turn out to be for any resource. */
  private static final String ANY = "*";

  @Override
  public void check(Review review) {
    if (!review.subject().resource().group().equals(GROUP) || review.object().isEmpty()) {
      return;
    }
    // Mutating policies and their bindings have the same fields for parameters.
    var policy = review.object(ValidatingAdmissionPolicy.TYPE).orElseThrow().spec();
    var oldPolicy = review.old(ValidatingAdmissionPolicy.TYPE).orElse(ValidatingAdmissionPolicy.ABSENT).spec();
    if (policy.hasParamKind() && !policy.paramKind().equals(oldPolicy.paramKind())) {
      require(review, "paramKind", "get", policy.paramKind(), ParamRef.ABSENT);
    }
    var spec = review.object(ValidatingAdmissionPolicyBinding.TYPE).orElseThrow().spec();
    var old = review.old(ValidatingAdmissionPolicyBinding.TYPE).orElse(ValidatingAdmissionPolicyBinding.ABSENT).spec();
    if (spec.hasParamRef() && !(spec.paramRef().equals(old.paramRef()) && spec.policyName().equals(old.policyName()))) {
      var policies = review.subject().resource().plural().replace("policybindings", "policies");
      var kind = lookup.read(GROUP, policies, "", spec.policyName())
          .map(bound -> ValidatingAdmissionPolicy.of(bound).spec().paramKind()).orElse(ParamKind.ABSENT);
      var reference = spec.paramRef();
      require(review, "paramRef", reference.name().isEmpty() ? "list" : "get", kind, reference);
    }
  }

  private void require(Review review, String field, String verb, ParamKind kind, ParamRef reference) {
    var group = kind.isPresent() ? GroupVersion.of(kind.apiVersion()).group() : ANY;
    var resource = kind.isPresent() ? lookup.plural(group, kind.kind()).orElse(ANY) : ANY;
    var namespace = lookup.isClusterScoped(group, resource) ? "" : reference.namespace();
    if (!permission.allows(review.user(), verb, group, resource, namespace, reference.name())) {
      var why = "user \"%s\" needs the permission to %s the parameters: resource \"%s\" in API group \"%s\" %s"
          .formatted(review.user().name(), verb, resource, group,
              namespace.isEmpty() ? "at the cluster scope" : "in the namespace \"" + namespace + "\"");
      var remedy = resource.equals(ANY) ? "; to need less, first create the CRD, then the policy with a paramKind" : "";
      throw Refusals.invalid(GROUP, review.subject().resource().kind(), review.subject().name(),
          List.of(FieldError.forbidden("spec." + field, why + remedy)));
    }
  }
}
