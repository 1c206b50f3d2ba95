package dev.keelson.orchestrator.defaults;

import dev.keelson.orchestrator.types.admissionregistration.v1.FailurePolicyType;
import dev.keelson.orchestrator.types.admissionregistration.v1.MatchPolicyType;
import dev.keelson.orchestrator.types.admissionregistration.v1.MatchResources;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingWebhookConfiguration;
import dev.keelson.orchestrator.types.admissionregistration.v1.ReinvocationPolicyType;
import dev.keelson.orchestrator.types.admissionregistration.v1.RuleWithOperations;
import dev.keelson.orchestrator.types.admissionregistration.v1.ScopeType;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingWebhook;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingWebhookConfiguration;

/** The defaults of admission webhooks and policies. */
public final class AdmissionDefaults {
  private AdmissionDefaults() {}

  public static void validatingWebhooks(ValidatingWebhookConfiguration configuration) {
    configuration.webhooks().forEach(AdmissionDefaults::webhook);
  }

  public static void mutatingWebhooks(MutatingWebhookConfiguration configuration) {
    for (var webhook : configuration.webhooks()) {
      webhook(ValidatingWebhook.of(webhook.json())); // all other fields are the same
      webhook.setReinvocationPolicyIfUnset(ReinvocationPolicyType.NEVER);
    }
  }

  private static void webhook(ValidatingWebhook webhook) {
    webhook.setFailurePolicyIfUnset(FailurePolicyType.FAIL);
    webhook.setMatchPolicyIfUnset(MatchPolicyType.EQUIVALENT);
    webhook.editNamespaceSelector();
    webhook.editObjectSelector();
    webhook.setTimeoutSecondsIfUnset(10);
    webhook.rules().forEach(AdmissionDefaults::rule);
    webhook.clientConfig().service().toOptional().ifPresent(service -> service.setPortIfUnset(443));
  }

  private static void rule(RuleWithOperations rule) {
    rule.setScopeIfUnset(ScopeType.ALL);
  }

  /** Also applies to a mutating policy, which has these fields too. */
  public static void policy(ValidatingAdmissionPolicy policy) {
    var spec = policy.editSpec();
    spec.setFailurePolicyIfUnset(FailurePolicyType.FAIL);
    spec.matchConstraints().toOptional().ifPresent(AdmissionDefaults::match);
  }

  /** Also applies to the binding of a mutating policy. */
  public static void binding(ValidatingAdmissionPolicyBinding binding) {
    binding.spec().matchResources().toOptional().ifPresent(AdmissionDefaults::match);
  }

  private static void match(MatchResources match) {
    match.setMatchPolicyIfUnset(MatchPolicyType.EQUIVALENT);
    match.editNamespaceSelector();
    match.editObjectSelector();
    match.resourceRules().forEach(each -> rule(each.asRuleWithOperations()));
    match.excludeResourceRules().forEach(each -> rule(each.asRuleWithOperations()));
  }
}
