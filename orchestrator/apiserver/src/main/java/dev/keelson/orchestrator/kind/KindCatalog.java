package dev.keelson.orchestrator.kind;

import static dev.keelson.orchestrator.defaults.Defaults.withStatus;
import static dev.keelson.orchestrator.kind.BuiltInKind.NO_DEFAULTS;
import static dev.keelson.orchestrator.kind.BuiltInKind.kind;
import static dev.keelson.orchestrator.kind.BuiltInKind.plain;
import static dev.keelson.orchestrator.selector.SelectableFields.NAMES;

import dev.keelson.orchestrator.admission.match.ExpressionCheck;
import dev.keelson.orchestrator.admission.policy.PolicyExpressions;
import dev.keelson.orchestrator.convert.Conversion;
import dev.keelson.orchestrator.custom.validation.CrdVersionCheck;
import dev.keelson.orchestrator.custom.validation.Subschemas;
import dev.keelson.orchestrator.defaults.AdmissionDefaults;
import dev.keelson.orchestrator.defaults.AutoscalingDefaults;
import dev.keelson.orchestrator.defaults.ClusterDefaults;
import dev.keelson.orchestrator.defaults.WorkloadDefaults;
import dev.keelson.orchestrator.rules.access.AccessRules;
import dev.keelson.orchestrator.rules.network.NetworkRules;
import dev.keelson.orchestrator.rules.policy.PolicyRules;
import dev.keelson.orchestrator.rules.storage.StorageRules;
import dev.keelson.orchestrator.rules.workload.WorkloadRules;
import dev.keelson.orchestrator.selector.SelectableFields;
import dev.keelson.orchestrator.table.AccessColumns;
import dev.keelson.orchestrator.table.CoreColumns;
import dev.keelson.orchestrator.table.ExtensionColumns;
import dev.keelson.orchestrator.table.NetworkColumns;
import dev.keelson.orchestrator.table.StorageColumns;
import dev.keelson.orchestrator.table.TableConverter;
import dev.keelson.orchestrator.table.WorkloadColumns;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingAdmissionPolicyBinding;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingWebhookConfiguration;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingWebhookConfiguration;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.apiregistration.v1.APIService;
import dev.keelson.orchestrator.types.apps.v1.ControllerRevision;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import dev.keelson.orchestrator.types.batch.v1.CronJob;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.types.flowcontrol.v1.FlowSchema;
import dev.keelson.orchestrator.types.flowcontrol.v1.PriorityLevelConfiguration;
import dev.keelson.orchestrator.types.networking.v1.IPAddress;
import dev.keelson.orchestrator.types.networking.v1.Ingress;
import dev.keelson.orchestrator.types.networking.v1.IngressClass;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicy;
import dev.keelson.orchestrator.types.networking.v1.ServiceCIDR;
import dev.keelson.orchestrator.types.node.v1.RuntimeClass;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudget;
import dev.keelson.orchestrator.types.rbac.v1.ClusterRole;
import dev.keelson.orchestrator.types.rbac.v1.ClusterRoleBinding;
import dev.keelson.orchestrator.types.rbac.v1.Role;
import dev.keelson.orchestrator.types.rbac.v1.RoleBinding;
import dev.keelson.orchestrator.types.scheduling.v1.PriorityClass;
import dev.keelson.orchestrator.types.storage.v1.CSIDriver;
import dev.keelson.orchestrator.types.storage.v1.CSINode;
import dev.keelson.orchestrator.types.storage.v1.CSIStorageCapacity;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttributesClass;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The list of all built-in kinds: their defaults, validation, selectable fields, table columns, write strategy, and
 * conversions. Those of the core group are in {@link CoreKinds}.
 */
final class KindCatalog {

  private static final List<BuiltInKind> WORKLOADS = List.of(
      kind(ControllerRevision.TYPE, NO_DEFAULTS, WorkloadRules.CONTROLLER_REVISION,
          NAMES, WorkloadColumns.CONTROLLER_REVISION, Strategy.PLAIN)
          .version("apps/v1beta2", Conversion.NONE)
          .version("apps/v1beta1", Conversion.NONE),
      kind(DaemonSet.TYPE, TemplateGeneration::defaults, WorkloadRules.DAEMON_SET,
          NAMES, WorkloadColumns.DAEMON_SET,
          Strategy.of(DaemonSet.TYPE)
              .create(TemplateGeneration::onCreate)
              .create(InitialStatus::daemonSet)
              .update(TemplateGeneration::onUpdate)
              .template(set -> set.spec().template()))
          .withStatus()
          .version("apps/v1beta2", Conversion.NONE)
          .version("extensions/v1beta1", Conversion.SELECTOR),
      kind(Deployment.TYPE, WorkloadDefaults::deployment, WorkloadRules.DEPLOYMENT,
          NAMES, WorkloadColumns.DEPLOYMENT,
          Strategy.of(Deployment.TYPE)
              .create(InitialStatus::empty)
              .template(deployment -> deployment.spec().template()))
          .withStatus()
          .version("apps/v1beta2", Conversion.NONE)
          .version("apps/v1beta1", Conversion.SELECTOR)
          .version("extensions/v1beta1", Conversion.SELECTOR),
      kind(ReplicaSet.TYPE, WorkloadDefaults::replicaSet, WorkloadRules.REPLICA_SET,
          SelectableFields.of("status.replicas=0"), WorkloadColumns.REPLICA_SET,
          Strategy.of(ReplicaSet.TYPE).create(InitialStatus::replicaSet).template(set -> set.spec().template()))
          .withStatus()
          .version("apps/v1beta2", Conversion.NONE)
          .version("extensions/v1beta1", Conversion.SELECTOR),
      kind(StatefulSet.TYPE, WorkloadDefaults::statefulSet, WorkloadRules.STATEFUL_SET,
          NAMES, WorkloadColumns.STATEFUL_SET,
          Strategy.of(StatefulSet.TYPE).create(InitialStatus::statefulSet)
          .withDropDisabled(DisabledFields::dropFromStatefulSet)).withStatus()
          .version("apps/v1beta2", Conversion.NONE)
          .version("apps/v1beta1", Conversion.SELECTOR),
      kind(HorizontalPodAutoscaler.TYPE, AutoscalingDefaults::v2, PolicyRules.HORIZONTAL_POD_AUTOSCALER,
          NAMES, CoreColumns.HORIZONTAL_POD_AUTOSCALER,
          Strategy.of(HorizontalPodAutoscaler.TYPE)
              .create(InitialStatus::autoscaler)
              .withDropDisabled(DisabledFields::dropFromAutoscaler))
          .withStatus()
          .version("autoscaling/v1", Conversion.AUTOSCALER,
              withStatus(object -> AutoscalingDefaults.v1(ApiObject.of(object)))),
      kind(CronJob.TYPE, WorkloadDefaults::cronJob, WorkloadRules.CRON_JOB,
          NAMES, WorkloadColumns.CRON_JOB,
          Strategy.of(CronJob.TYPE)
              .create(InitialStatus::empty)
              .template(cronJob -> cronJob.spec().jobTemplate().spec().template()))
          .withStatus()
          .version("batch/v1beta1", Conversion.NONE),
      kind(Job.TYPE, WorkloadDefaults::job, WorkloadRules.JOB,
          SelectableFields.of("status.successful:status.succeeded=0"), WorkloadColumns.JOB,
          Strategy.of(Job.TYPE)
              .create(JobSelector::generate)
              .create(InitialStatus::empty)
              .template(job -> job.spec().template()))
          .withStatus());

  private static final List<BuiltInKind> POLICY = List.of(
      kind(PodDisruptionBudget.TYPE, NO_DEFAULTS, PolicyRules.POD_DISRUPTION_BUDGET.withAnyFinalizers(),
          NAMES, CoreColumns.POD_DISRUPTION_BUDGET,
          Strategy.of(PodDisruptionBudget.TYPE).create(InitialStatus::disruptionBudget))
          .withStatus()
          .version("policy/v1beta1", Conversion.NONE),
      kind(PriorityClass.TYPE, ClusterDefaults::priorityClass, PolicyRules.PRIORITY_CLASS,
          NAMES, AccessColumns.PRIORITY_CLASS, Strategy.PLAIN),
      kind(RuntimeClass.TYPE, ClusterDefaults::runtimeClass, PolicyRules.RUNTIME_CLASS.withAnyFinalizers(),
          NAMES, AccessColumns.RUNTIME_CLASS, Strategy.PLAIN),
      kind(Lease.TYPE, NO_DEFAULTS, PolicyRules.LEASE.withAnyFinalizers(),
          NAMES, AccessColumns.LEASE,
          Strategy.of(Lease.TYPE).withDropDisabled(DisabledFields::dropFromLease)));

  private static final List<BuiltInKind> NETWORK = List.of(
      kind(EndpointSlice.TYPE, ClusterDefaults::endpointSlice, NetworkRules.ENDPOINT_SLICE,
          NAMES, NetworkColumns.ENDPOINT_SLICE,
          Strategy.of(EndpointSlice.TYPE).withDropDisabled(NetworkStrategies::slice))
          .version("discovery.k8s.io/v1beta1", Conversion.NONE),
      kind(IngressClass.TYPE, ClusterDefaults::ingressClass, NetworkRules.INGRESS_CLASS,
          NAMES, NetworkColumns.INGRESS_CLASS,
          Strategy.of(IngressClass.TYPE).withDropDisabled(NetworkStrategies::ingressClass)),
      kind(Ingress.TYPE, ClusterDefaults::ingress, NetworkRules.INGRESS,
          NAMES, NetworkColumns.INGRESS,
          Strategy.of(Ingress.TYPE).create(InitialStatus::ingress))
          .withStatus()
          .version("networking.k8s.io/v1beta1", Conversion.INGRESS)
          .version("extensions/v1beta1", Conversion.INGRESS),
      kind(IPAddress.TYPE, NO_DEFAULTS, NetworkRules.IP_ADDRESS,
          SelectableFields.of("spec.parentRef.group", "spec.parentRef.resource", "spec.parentRef.name",
              "spec.parentRef.namespace"),
          NetworkColumns.IP_ADDRESS, Strategy.PLAIN)
          .version("networking.k8s.io/v1beta1", Conversion.NONE),
      kind(ServiceCIDR.TYPE, NO_DEFAULTS, NetworkRules.SERVICE_CIDR,
          NAMES, NetworkColumns.SERVICE_CIDR,
          Strategy.PLAIN.create(InitialStatus::empty))
          .withStatus()
          .version("networking.k8s.io/v1beta1", Conversion.NONE),
      kind(NetworkPolicy.TYPE, ClusterDefaults::networkPolicy, NetworkRules.NETWORK_POLICY,
          NAMES, NetworkColumns.NETWORK_POLICY,
          Strategy.of(NetworkPolicy.TYPE).withDropDisabled(NetworkStrategies::policy))
          .version("extensions/v1beta1", Conversion.NONE));

  private static final List<BuiltInKind> STORAGE_KINDS = List.of(
      kind(CSIDriver.TYPE, ClusterDefaults::csiDriver, StorageRules.CSI_DRIVER,
          NAMES, StorageColumns.CSI_DRIVER,
          Strategy.of(CSIDriver.TYPE).withDropDisabled(DisabledFields::dropFromDriver)),
      kind(CSINode.TYPE, NO_DEFAULTS, StorageRules.CSI_NODE,
          NAMES, StorageColumns.CSI_NODE, Strategy.PLAIN),
      kind(CSIStorageCapacity.TYPE, NO_DEFAULTS, StorageRules.CSI_STORAGE_CAPACITY,
          NAMES, StorageColumns.CSI_STORAGE_CAPACITY, Strategy.PLAIN),
      kind(StorageClass.TYPE, ClusterDefaults::storageClass, StorageRules.STORAGE_CLASS,
          NAMES, StorageColumns.STORAGE_CLASS, Strategy.PLAIN),
      kind(VolumeAttachment.TYPE, NO_DEFAULTS, StorageRules.VOLUME_ATTACHMENT,
          NAMES, StorageColumns.VOLUME_ATTACHMENT,
          Strategy.of(VolumeAttachment.TYPE).create(InitialStatus::attachment))
          .withStatus(),
      kind(VolumeAttributesClass.TYPE, NO_DEFAULTS, StorageRules.VOLUME_ATTRIBUTES_CLASS,
          NAMES, StorageColumns.VOLUME_ATTRIBUTES_CLASS, Strategy.PLAIN));

  private static final List<BuiltInKind> ACCESS = List.of(
      kind(CertificateSigningRequest.TYPE, NO_DEFAULTS, AccessRules.CERTIFICATE_SIGNING_REQUEST,
          SelectableFields.of("spec.signerName"), AccessColumns.CERTIFICATE_SIGNING_REQUEST,
          Strategy.of(CertificateSigningRequest.TYPE)
              .createWithUser(CsrRequester::setUser)
              .create(InitialStatus::empty)
              .update(CsrRequester::keepSpec))
          .withStatus(),
      kind(ClusterRoleBinding.TYPE, binding -> ClusterDefaults.binding(RoleBinding.of(binding.json())),
          AccessRules.CLUSTER_ROLE_BINDING,
          NAMES, AccessColumns.BINDING, Strategy.PLAIN),
      kind(ClusterRole.TYPE, NO_DEFAULTS, AccessRules.CLUSTER_ROLE,
          NAMES, TableConverter.PLAIN, Strategy.PLAIN),
      kind(RoleBinding.TYPE, ClusterDefaults::binding, AccessRules.ROLE_BINDING,
          NAMES, AccessColumns.BINDING, Strategy.PLAIN),
      kind(Role.TYPE, NO_DEFAULTS, AccessRules.ROLE,
          NAMES, TableConverter.PLAIN, Strategy.PLAIN),
      kind(FlowSchema.TYPE, ClusterDefaults::flowSchema, AccessRules.FLOW_SCHEMA,
          NAMES, AccessColumns.FLOW_SCHEMA,
          Strategy.PLAIN.create(InitialStatus::empty))
          .withStatus(),
      kind(PriorityLevelConfiguration.TYPE, ClusterDefaults::priorityLevel, AccessRules.PRIORITY_LEVEL_CONFIGURATION,
          NAMES, AccessColumns.PRIORITY_LEVEL_CONFIGURATION,
          Strategy.PLAIN.create(InitialStatus::empty))
          .withStatus());

  private static final List<BuiltInKind> EXTENSIONS = List.of(
      kind(MutatingWebhookConfiguration.TYPE, AdmissionDefaults::mutatingWebhooks,
          AccessRules.WEBHOOKS.withAnyFinalizers(),
          NAMES, ExtensionColumns.WEBHOOKS,
          Strategy.of(MutatingWebhookConfiguration.TYPE).check(ExpressionCheck::webhookErrors)),
      kind(ValidatingWebhookConfiguration.TYPE, AdmissionDefaults::validatingWebhooks,
          AccessRules.WEBHOOKS.withAnyFinalizers(),
          NAMES, ExtensionColumns.WEBHOOKS,
          Strategy.of(ValidatingWebhookConfiguration.TYPE).check(ExpressionCheck::webhookErrors)),
      kind(ValidatingAdmissionPolicy.TYPE, AdmissionDefaults::policy,
          AccessRules.ADMISSION_POLICY.withAnyFinalizers(),
          NAMES, ExtensionColumns.VALIDATING_ADMISSION_POLICY,
          Strategy.of(ValidatingAdmissionPolicy.TYPE).create(InitialStatus::empty).check(PolicyExpressions::errors))
          .withStatus(),
      kind(ValidatingAdmissionPolicyBinding.TYPE, AdmissionDefaults::binding,
          AccessRules.ADMISSION_POLICY_BINDING.withAnyFinalizers(),
          NAMES, ExtensionColumns.ADMISSION_POLICY_BINDING, Strategy.PLAIN),
      kind(MutatingAdmissionPolicy.TYPE,
          policy -> AdmissionDefaults.policy(ValidatingAdmissionPolicy.of(policy.json())),
          AccessRules.MUTATING_POLICY.withAnyFinalizers(),
          NAMES, ExtensionColumns.MUTATING_ADMISSION_POLICY,
          Strategy.of(MutatingAdmissionPolicy.TYPE).check(PolicyExpressions::mutatingErrors)),
      kind(MutatingAdmissionPolicyBinding.TYPE,
          binding -> AdmissionDefaults.binding(ValidatingAdmissionPolicyBinding.of(binding.json())),
          AccessRules.MUTATING_POLICY_BINDING.withAnyFinalizers(),
          NAMES, ExtensionColumns.ADMISSION_POLICY_BINDING, Strategy.PLAIN),
      kind(CustomResourceDefinition.TYPE, ClusterDefaults::crd,
          AccessRules.CUSTOM_RESOURCE_DEFINITION.withAnyFinalizers(),
          NAMES, TableConverter.PLAIN,
          Strategy.of(CustomResourceDefinition.TYPE)
              .create(StoredVersions::onCreate)
              .update((definition, _) -> StoredVersions.addStorageVersion(definition))
              .withDropDisabled((definition, _, _) -> Subschemas.dropIgnoredItems(definition))
              .check(CrdVersionCheck::errors)),
      kind(APIService.TYPE, ClusterDefaults::apiService, AccessRules.API_SERVICE.withAnyFinalizers(),
          NAMES, ExtensionColumns.API_SERVICE,
          Strategy.of(APIService.TYPE).create(InitialStatus::apiService))
          .withStatus());

  /** These kinds are evaluated and returned, not stored. */
  private static final List<BuiltInKind> REVIEWS = List.of(
      plain("authentication.k8s.io", "SelfSubjectReview"),
      plain("authentication.k8s.io", "TokenReview"),
      plain("authorization.k8s.io", "LocalSubjectAccessReview"),
      plain("authorization.k8s.io", "SelfSubjectAccessReview"),
      plain("authorization.k8s.io", "SelfSubjectRulesReview"),
      plain("authorization.k8s.io", "SubjectAccessReview"));

  private static final Map<String, BuiltInKind> BY_NAME =
      Stream.of(CoreKinds.ALL, DeviceKinds.ALL, WORKLOADS, POLICY, NETWORK, STORAGE_KINDS, ACCESS, EXTENSIONS,
              REVIEWS)
          .flatMap(List::stream)
          .collect(Collectors.toUnmodifiableMap(kind -> name(kind.group(), kind.kind()), Function.identity()));

  private KindCatalog() {}

  private static String name(String group, String kind) {
    return group + "/" + kind;
  }

  static Optional<BuiltInKind> find(String group, String kind) {
    return Optional.ofNullable(BY_NAME.get(name(group, kind)));
  }

  static Collection<BuiltInKind> all() {
    return BY_NAME.values();
  }
}
