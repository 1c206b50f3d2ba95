package dev.keelson.orchestrator.rules.access;

import static dev.keelson.orchestrator.rules.check.MetadataRule.NAME_CHECKED_LAST;
import static dev.keelson.orchestrator.rules.check.MetadataRule.PREFIX_RECHECKED;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.value.NameRule;

/** The rules of kinds for access control and API extensions. */
public final class AccessRules {
  public static final KindRules ROLE = KindRules.of(Roles::role).named(NameRule.RBAC).with(PREFIX_RECHECKED);
  public static final KindRules CLUSTER_ROLE = KindRules.of(Roles::clusterRole).named(NameRule.RBAC)
      .with(PREFIX_RECHECKED);
  public static final KindRules ROLE_BINDING =
      KindRules.of(Roles::binding, Roles::bindingChanged).named(NameRule.RBAC).with(PREFIX_RECHECKED);
  public static final KindRules CLUSTER_ROLE_BINDING =
      KindRules.of(Roles::clusterBinding, Roles::bindingChanged).named(NameRule.RBAC).with(PREFIX_RECHECKED);
  public static final KindRules CERTIFICATE_SIGNING_REQUEST =
      KindRules.of(SigningRequests::check, SigningRequests::changed).status(SigningRequests::statusChanged)
          .named(NameRule.PATH_SEGMENT).with(NAME_CHECKED_LAST);
  public static final KindRules WEBHOOKS = KindRules.of(Webhooks::check).with(PREFIX_RECHECKED);
  public static final KindRules ADMISSION_POLICY = KindRules.of(AdmissionPolicies::policy).with(PREFIX_RECHECKED);
  public static final KindRules ADMISSION_POLICY_BINDING = KindRules.of(AdmissionPolicies::binding)
      .with(PREFIX_RECHECKED);
  public static final KindRules MUTATING_POLICY = KindRules.of(MutatingPolicies::policy);
  public static final KindRules MUTATING_POLICY_BINDING = KindRules.of(MutatingPolicies::binding);
  public static final KindRules API_SERVICE = KindRules.of(Extensions::service);
  public static final KindRules CUSTOM_RESOURCE_DEFINITION = Definitions.RULES;
  public static final KindRules FLOW_SCHEMA = KindRules.of(Fairness::flow).status(Fairness::statusChanged)
      .with(PREFIX_RECHECKED);
  public static final KindRules PRIORITY_LEVEL_CONFIGURATION =
      KindRules.of(Fairness::level).status(Fairness::statusChanged).with(PREFIX_RECHECKED);

  private AccessRules() {}

  /** Of a certificate request that is approved or denied through its subresource. */
  public static void decided(FieldValue request, FieldValue old) {
    SigningRequests.decided(request, old);
  }
}
