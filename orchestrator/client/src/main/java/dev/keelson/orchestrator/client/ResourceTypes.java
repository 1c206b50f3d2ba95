package dev.keelson.orchestrator.client;

import dev.keelson.orchestrator.types.ObjectType;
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
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Endpoints;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import dev.keelson.orchestrator.types.core.v1.ResourceQuota;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.types.networking.v1.IPAddress;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicy;
import dev.keelson.orchestrator.types.networking.v1.ServiceCIDR;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudget;
import dev.keelson.orchestrator.types.rbac.v1.ClusterRole;
import dev.keelson.orchestrator.types.rbac.v1.ClusterRoleBinding;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaimTemplate;
import dev.keelson.orchestrator.types.resource.v1.ResourceSlice;
import dev.keelson.orchestrator.types.scheduling.v1.PriorityClass;
import dev.keelson.orchestrator.types.storage.v1.CSIDriver;
import dev.keelson.orchestrator.types.storage.v1.CSINode;
import dev.keelson.orchestrator.types.storage.v1.CSIStorageCapacity;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttributesClass;
import java.util.HashSet;
import java.util.Set;

/** The resources that programs of this project work with, each in the version that they read and write. */
public final class ResourceTypes {
  private static final Set<ResourceType> REGISTERED = new HashSet<>();
  private static final Set<ResourceType> NEWER = new HashSet<>();

  public static final ResourceType PODS = type(Pod.TYPE);
  public static final ResourceType NODES = type(Node.TYPE);
  public static final ResourceType SERVICES = type(Service.TYPE);
  public static final ResourceType ENDPOINTS = type(Endpoints.TYPE);
  public static final ResourceType NAMESPACES = type(Namespace.TYPE);
  public static final ResourceType SERVICE_ACCOUNTS = type(ServiceAccount.TYPE);
  public static final ResourceType SECRETS = type(Secret.TYPE);
  public static final ResourceType CONFIG_MAPS = type(ConfigMap.TYPE);
  public static final ResourceType EVENTS = type(Event.TYPE);
  public static final ResourceType REPLICATION_CONTROLLERS = type(ReplicationController.TYPE);
  public static final ResourceType RESOURCE_QUOTAS = type(ResourceQuota.TYPE);
  public static final ResourceType PERSISTENT_VOLUMES = type(PersistentVolume.TYPE);
  public static final ResourceType PERSISTENT_VOLUME_CLAIMS = type(PersistentVolumeClaim.TYPE);
  public static final ResourceType REPLICA_SETS = type(ReplicaSet.TYPE);
  public static final ResourceType DEPLOYMENTS = type(Deployment.TYPE);
  public static final ResourceType STATEFUL_SETS = type(StatefulSet.TYPE);
  public static final ResourceType DAEMON_SETS = type(DaemonSet.TYPE);
  public static final ResourceType CONTROLLER_REVISIONS = type(ControllerRevision.TYPE);
  public static final ResourceType JOBS = type(Job.TYPE);
  public static final ResourceType CRON_JOBS = type(CronJob.TYPE);
  public static final ResourceType HORIZONTAL_POD_AUTOSCALERS = type(HorizontalPodAutoscaler.TYPE);
  public static final ResourceType POD_DISRUPTION_BUDGETS = type(PodDisruptionBudget.TYPE);
  public static final ResourceType ENDPOINT_SLICES = type(EndpointSlice.TYPE);
  public static final ResourceType NETWORK_POLICIES = type(NetworkPolicy.TYPE);
  public static final ResourceType LEASES = type(Lease.TYPE);
  public static final ResourceType CERTIFICATE_SIGNING_REQUESTS = type(CertificateSigningRequest.TYPE);
  public static final ResourceType CLUSTER_ROLES = type(ClusterRole.TYPE);
  public static final ResourceType CLUSTER_ROLE_BINDINGS = type(ClusterRoleBinding.TYPE);
  public static final ResourceType PRIORITY_CLASSES = type(PriorityClass.TYPE);
  public static final ResourceType STORAGE_CLASSES = type(StorageClass.TYPE);
  public static final ResourceType CSI_NODES = type(CSINode.TYPE);
  public static final ResourceType CSI_DRIVERS = type(CSIDriver.TYPE);
  public static final ResourceType CSI_STORAGE_CAPACITIES = type(CSIStorageCapacity.TYPE);
  public static final ResourceType VOLUME_ATTACHMENTS = type(VolumeAttachment.TYPE);

  public static final ResourceType SERVICE_CIDRS = newer(ServiceCIDR.TYPE);
  public static final ResourceType IP_ADDRESSES = newer(IPAddress.TYPE);
  public static final ResourceType VOLUME_ATTRIBUTES_CLASSES = newer(VolumeAttributesClass.TYPE);
  public static final ResourceType DEVICE_CLASSES = newer(DeviceClass.TYPE);
  public static final ResourceType RESOURCE_CLAIMS = newer(ResourceClaim.TYPE);
  public static final ResourceType RESOURCE_CLAIM_TEMPLATES = newer(ResourceClaimTemplate.TYPE);
  public static final ResourceType RESOURCE_SLICES = newer(ResourceSlice.TYPE);

  public static final Set<ResourceType> ALL = Set.copyOf(REGISTERED);

  private ResourceTypes() {}

  /** Whether a server that runs or emulates an older release may lack the resource. */
  public static boolean isNewer(ResourceType type) {
    return NEWER.contains(type);
  }

  private static ResourceType newer(ObjectType<?> kind) {
    var type = type(kind);
    NEWER.add(type);
    return type;
  }

  private static ResourceType type(ObjectType<?> kind) {
    var type = ResourceType.of(kind);
    REGISTERED.add(type);
    return type;
  }
}
