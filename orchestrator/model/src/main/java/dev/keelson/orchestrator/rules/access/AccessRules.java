package dev.keelson.orchestrator.rules.access;

import static dev.keelson.orchestrator.rules.check.MetadataRule.NAME_CHECKED_LAST;
import static dev.keelson.orchestrator.rules.check.MetadataRule.PREFIX_RECHECKED;

import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.MutatingAdmissionPolicyBindingField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.MutatingAdmissionPolicyField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.MutatingWebhookConfigurationField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.ValidatingAdmissionPolicyBindingField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.ValidatingAdmissionPolicyField;
import dev.keelson.orchestrator.rules.fields.apiregistration.v1.APIServiceField;
import dev.keelson.orchestrator.rules.fields.certificates.v1.CertificateSigningRequestField;
import dev.keelson.orchestrator.rules.fields.flowcontrol.v1.FlowSchemaField;
import dev.keelson.orchestrator.rules.fields.flowcontrol.v1.PriorityLevelConfigurationField;
import dev.keelson.orchestrator.rules.fields.rbac.v1.ClusterRoleBindingField;
import dev.keelson.orchestrator.rules.fields.rbac.v1.ClusterRoleField;
import dev.keelson.orchestrator.rules.fields.rbac.v1.RoleBindingField;
import dev.keelson.orchestrator.rules.fields.rbac.v1.RoleField;
import dev.keelson.orchestrator.value.NameRule;

/** The rules of kinds for access control and API extensions. */
public final class AccessRules {
  public static final KindRules<?> ROLE = KindRules.of(RoleField::of, Roles::role).named(NameRule.RBAC)
      .with(PREFIX_RECHECKED);
  public static final KindRules<?> CLUSTER_ROLE = KindRules.of(ClusterRoleField::of, Roles::clusterRole)
      .named(NameRule.RBAC).with(PREFIX_RECHECKED);
  public static final KindRules<?> ROLE_BINDING = KindRules.of(RoleBindingField::of, Roles::binding,
      (binding, old) -> Roles.checkRoleUnchanged(binding.roleRef(), old.roleRef())).named(NameRule.RBAC)
      .with(PREFIX_RECHECKED);
  public static final KindRules<?> CLUSTER_ROLE_BINDING = KindRules.of(ClusterRoleBindingField::of,
      Roles::clusterBinding, (binding, old) -> Roles.checkRoleUnchanged(binding.roleRef(), old.roleRef()))
      .named(NameRule.RBAC).with(PREFIX_RECHECKED);
  public static final KindRules<?> CERTIFICATE_SIGNING_REQUEST =
      KindRules.of(CertificateSigningRequestField::of, SigningRequests::check, SigningRequests::validateUpdate)
          .status(SigningRequests::validateStatus).named(NameRule.PATH_SEGMENT).with(NAME_CHECKED_LAST);
  /** The rules of a CertificateSigningRequest's {@code approval} subresource. */
  public static final KindRules<?> APPROVAL = KindRules.of(CertificateSigningRequestField::of, _ -> {})
      .status(SigningRequests::validateApproval);
  /** Also applies to validating webhooks, whose fields are a subset. */
  public static final KindRules<?> WEBHOOKS = KindRules.of(MutatingWebhookConfigurationField::of, Webhooks::check)
      .with(PREFIX_RECHECKED);
  public static final KindRules<?> ADMISSION_POLICY =
      KindRules.of(ValidatingAdmissionPolicyField::of, AdmissionPolicies::policy).with(PREFIX_RECHECKED);
  public static final KindRules<?> ADMISSION_POLICY_BINDING =
      KindRules.of(ValidatingAdmissionPolicyBindingField::of, AdmissionPolicies::binding).with(PREFIX_RECHECKED);
  public static final KindRules<?> MUTATING_POLICY =
      KindRules.of(MutatingAdmissionPolicyField::of, MutatingPolicies::policy);
  public static final KindRules<?> MUTATING_POLICY_BINDING =
      KindRules.of(MutatingAdmissionPolicyBindingField::of, MutatingPolicies::binding);
  public static final KindRules<?> API_SERVICE = KindRules.of(APIServiceField::of, ApiServices::service);
  public static final KindRules<?> CUSTOM_RESOURCE_DEFINITION = CrdValidation.RULES;
  public static final KindRules<?> FLOW_SCHEMA = KindRules.of(FlowSchemaField::of, FlowControl::flowSchema)
      .status(FlowControl::validateStatus).with(PREFIX_RECHECKED);
  public static final KindRules<?> PRIORITY_LEVEL_CONFIGURATION =
      KindRules.of(PriorityLevelConfigurationField::of, FlowControl::priorityLevel)
          .status(FlowControl::validateStatus).with(PREFIX_RECHECKED);

  private AccessRules() {}
}
