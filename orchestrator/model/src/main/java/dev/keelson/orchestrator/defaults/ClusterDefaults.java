package dev.keelson.orchestrator.defaults;

import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.apiregistration.v1.APIService;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeReclaimPolicy;
import dev.keelson.orchestrator.types.core.v1.PreemptionPolicy;
import dev.keelson.orchestrator.types.core.v1.Protocol;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.types.flowcontrol.v1.FlowSchema;
import dev.keelson.orchestrator.types.flowcontrol.v1.PriorityLevelConfiguration;
import dev.keelson.orchestrator.types.flowcontrol.v1.QueuingConfiguration;
import dev.keelson.orchestrator.types.networking.v1.Ingress;
import dev.keelson.orchestrator.types.networking.v1.IngressClass;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicy;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicyPort;
import dev.keelson.orchestrator.types.networking.v1.PolicyType;
import dev.keelson.orchestrator.types.node.v1.RuntimeClass;
import dev.keelson.orchestrator.types.rbac.v1.RoleBinding;
import dev.keelson.orchestrator.types.scheduling.v1.PriorityClass;
import dev.keelson.orchestrator.types.storage.v1.CSIDriver;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.types.storage.v1.VolumeBindingMode;
import java.util.List;
import java.util.Locale;

/** The defaults of kinds for network, storage, access, scheduling, flow control, and API extensions. */
public final class ClusterDefaults {
  private static final String RBAC = "rbac.authorization.k8s.io";

  private ClusterDefaults() {}

  public static void endpointSlice(EndpointSlice slice) {
    for (var port : slice.ports()) {
      if (!port.hasName()) {
        port.setName("");
      }
      if (!port.hasProtocol()) {
        port.setProtocol(Protocol.TCP);
      }
    }
  }

  public static void networkPolicy(NetworkPolicy policy) {
    var spec = policy.editSpec();
    spec.editPodSelector();
    spec.ingress().forEach(rule -> rule.ports().forEach(ClusterDefaults::port));
    spec.egress().forEach(rule -> rule.ports().forEach(ClusterDefaults::port));
    if (spec.policyTypes().isEmpty()) {
      spec.setPolicyTypes(
          spec.egress().isEmpty() ? List.of(PolicyType.INGRESS) : List.of(PolicyType.INGRESS, PolicyType.EGRESS));
    }
  }

  private static void port(NetworkPolicyPort port) {
    if (!port.hasProtocol()) {
      port.setProtocol(Protocol.TCP);
    }
  }

  public static void ingressClass(IngressClass ingressClass) {
    var parameters = ingressClass.spec().parameters();
    if (parameters.isPresent() && !parameters.hasScope()) {
      parameters.setScope("Cluster");
    }
  }

  public static void ingress(Ingress ingress) {
    ingress.editStatus().editLoadBalancer();
  }

  public static void storageClass(StorageClass storageClass) {
    storageClass.setReclaimPolicyIfUnset(PersistentVolumeReclaimPolicy.DELETE);
    storageClass.setVolumeBindingModeIfUnset(VolumeBindingMode.IMMEDIATE);
  }

  public static void csiDriver(CSIDriver driver) {
    var spec = driver.editSpec();
    spec.setAttachRequiredIfUnset(true);
    spec.setPodInfoOnMountIfUnset(false);
    spec.setStorageCapacityIfUnset(false);
    spec.setFsGroupPolicyIfUnset("ReadWriteOnceWithFSType");
    if (spec.volumeLifecycleModes().isEmpty()) {
      spec.setVolumeLifecycleModes(List.of("Persistent"));
    }
    spec.setRequiresRepublishIfUnset(false);
    spec.setSeLinuxMountIfUnset(false);
  }

  /** Also applies to a ClusterRoleBinding, which has the same fields. */
  public static void binding(RoleBinding binding) {
    if (binding.hasRoleRef()) {
      binding.roleRef().setApiGroupIfUnset(RBAC);
    }
    for (var subject : binding.subjects()) {
      if (!subject.kind().equals("ServiceAccount")) {
        subject.setApiGroupIfUnset(RBAC);
      }
    }
  }

  public static void priorityClass(PriorityClass priority) {
    priority.setPreemptionPolicyIfUnset(PreemptionPolicy.PREEMPT_LOWER_PRIORITY);
  }

  public static void runtimeClass(RuntimeClass runtime) {
    ResourceDefaults.round(runtime.overhead().podFixed());
  }

  public static void flowSchema(FlowSchema schema) {
    schema.editSpec().setMatchingPrecedenceIfUnset(1000);
  }

  public static void priorityLevel(PriorityLevelConfiguration level) {
    var spec = level.editSpec();
    if (spec.hasLimited()) {
      var limited = spec.limited();
      limited.setNominalConcurrencySharesIfUnset(30);
      limited.setLendablePercentIfUnset(0);
      limited.limitResponse().queuing().toOptional().ifPresent(ClusterDefaults::queuing);
    }
    if (spec.type().equals("Exempt")) {
      var exempt = spec.editExempt();
      exempt.setNominalConcurrencySharesIfUnset(0);
      exempt.setLendablePercentIfUnset(0);
    }
  }

  private static void queuing(QueuingConfiguration queuing) {
    queuing.setQueuesIfUnset(64);
    queuing.setHandSizeIfUnset(8);
    queuing.setQueueLengthLimitIfUnset(50);
  }

  public static void apiService(APIService api) {
    api.spec().service().toOptional().ifPresent(service -> service.setPortIfUnset(443));
  }

  public static void crd(CustomResourceDefinition crd) {
    var spec = crd.editSpec();
    var names = spec.names();
    if (names.isPresent()) {
      names.setSingularIfUnset(names.kind().toLowerCase(Locale.ROOT));
    }
    if (!names.kind().isEmpty()) {
      names.setListKindIfUnset(names.kind() + "List");
    }
    if (!spec.hasConversion()) {
      spec.editConversion().setStrategy("None");
    }
    spec.conversion().webhook().clientConfig().service().toOptional()
        .ifPresent(service -> service.setPortIfUnset(443));
  }
}
