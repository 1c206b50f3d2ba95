package dev.keelson.orchestrator.admission.policy;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.match.ConvertedReview;
import dev.keelson.orchestrator.admission.match.EvaluationContext;
import dev.keelson.orchestrator.admission.match.ExemptWrites;
import dev.keelson.orchestrator.admission.match.MatchScope;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.Budget;
import dev.keelson.orchestrator.status.Cause;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidationAction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Checks writes against the cluster's ValidatingAdmissionPolicies and their bindings. Thread-safe: watches update the
 * policies while request threads evaluate them.
 */
public final class ValidatingPolicies implements Checker {
  private final Lookup lookup;
  private final Authorizer authorizer;
  private final Map<String, ValidatingPolicy> policies = new ConcurrentSkipListMap<>();
  private final Map<String, ValidatingAdmissionPolicyBinding> bindings = new ConcurrentSkipListMap<>();

  /** @param authorizer evaluates permission checks in expressions */
  public ValidatingPolicies(Lookup lookup, Authorizer authorizer) {
    this.lookup = lookup;
    this.authorizer = authorizer;
  }

  public void put(ValidatingAdmissionPolicy policy) {
    policies.put(policy.name(), ValidatingPolicy.of(policy));
  }

  public void remove(ValidatingAdmissionPolicy policy) {
    policies.remove(policy.name());
  }

  public void bind(ValidatingAdmissionPolicyBinding binding) {
    bindings.put(binding.name(), binding);
  }

  public void unbind(ValidatingAdmissionPolicyBinding binding) {
    bindings.remove(binding.name());
  }

  @Override
  public void check(Review review) {
    if (bindings.isEmpty() || ExemptWrites.fromPolicies(review)) {
      return;
    }
    for (var binding : bindings.values()) {
      var policy = policies.get(binding.spec().policyName());
      if (policy != null && MatchScope.ofResources(binding.spec().matchResources()).matchVersion(review, lookup)
          .isPresent()) {
        policy.scope().matchVersion(review, lookup)
            .ifPresent(version -> check(ConvertedReview.toVersion(version, review, lookup.converter()), policy,
                binding));
      }
    }
  }

  private void check(Review review, ValidatingPolicy policy, ValidatingAdmissionPolicyBinding binding) {
    var context = EvaluationContext.of(review, authorizer);
    var namespace = review.subject().namespace();
    if (!namespace.isEmpty() && review.subject().resource().namespaced()) {
      context.put("namespaceObject", EvaluationContext.value(lookup.findOrRead("", "namespaces", "", namespace)));
    }
    var parameters = new ParameterResolver(lookup).resolve(policy.paramKind(), binding.spec().paramRef(), namespace);
    parameters.error().filter(_ -> policy.strict())
        .ifPresent(why -> applyActions(review, policy, binding, 0, why, "Invalid"));
    for (var each : parameters.found()) {
      context.put("params", EvaluationContext.value(each));
      var budget = new Budget(Budget.RULES);
      evaluate(review, policy, binding, policy.withVariables(context, budget), budget);
    }
  }

  private static void evaluate(Review review, ValidatingPolicy policy, ValidatingAdmissionPolicyBinding binding,
      Map<String, Object> variables, Budget budget) {
    try {
      if (!policy.conditions().allTrue(variables)) {
        return;
      }
    } catch (BadExpression failed) {
      fail(review, policy, binding, 0, failed);
      return;
    }
    policy.annotations().evaluate(own -> policy.withVariables(variables, own));
    for (int i = 0; i < policy.validations().size(); i++) {
      var validation = policy.validations().get(i);
      try {
        if (!validation.expression().isTrue(variables, budget)) {
          applyActions(review, policy, binding, i, validation.failureMessage(variables, budget), validation.reason());
        }
      } catch (Budget.Spent spent) {
        fail(review, policy, binding, i, spent);
        return;
      } catch (BadExpression failed) {
        fail(review, policy, binding, i, new BadExpression(
            "expression '" + validation.expression() + "' resulted in error: " + failed.text()));
      }
    }
  }

  private static void fail(
      Review review, ValidatingPolicy policy, ValidatingAdmissionPolicyBinding binding, int index,
      BadExpression failed) {
    if (policy.strict()) {
      applyActions(review, policy, binding, index, failed.text(), "Invalid");
    }
  }

  private static void applyActions(Review review, ValidatingPolicy policy, ValidatingAdmissionPolicyBinding binding,
      int index, String message, String reason) {
    var actions = binding.spec().validationActions();
    if (actions.contains(ValidationAction.AUDIT)) {
      policy.annotations().recordFailure(binding, index, message);
    }
    if (actions.contains(ValidationAction.WARN)) {
      review.warnings().accept("Validation failed for ValidatingAdmissionPolicy '%s' with binding '%s': %s"
          .formatted(policy.name(), binding.name(), message));
    }
    if (actions.contains(ValidationAction.DENY)) {
      throw denied(review, "ValidatingAdmissionPolicy '%s' with binding '%s' denied request: %s"
          .formatted(policy.name(), binding.name(), message), reason);
    }
  }

  private static Refusal denied(Review review, String message, String reason) {
    var forbidden = review.forbidden(message);
    var known = switch (reason) {
      case "Unauthorized" -> Reason.UNAUTHORIZED;
      case "Forbidden" -> Reason.FORBIDDEN;
      case "RequestEntityTooLarge" -> Reason.REQUEST_ENTITY_TOO_LARGE;
      default -> Reason.INVALID;
    };
    return new Refusal(known, known.code(), forbidden.text(),
        Optional.of(forbidden.details().orElseThrow().with(List.of(new Cause("", message, "")))));
  }
}
