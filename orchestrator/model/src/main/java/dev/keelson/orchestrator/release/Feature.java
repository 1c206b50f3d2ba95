package dev.keelson.orchestrator.release;

import static dev.keelson.orchestrator.release.Release.V1_33;
import static dev.keelson.orchestrator.release.Release.V1_34;
import static dev.keelson.orchestrator.release.Release.V1_35;
import static dev.keelson.orchestrator.release.Release.V1_36;

/** Kubernetes' feature gates that were off in 1.32, each with the release that turned it on by default. */
public enum Feature {
  // Pods
  IN_PLACE_POD_VERTICAL_SCALING(V1_33),
  USER_NAMESPACES_SUPPORT(V1_33),
  SUPPLEMENTAL_GROUPS_POLICY(V1_33),
  SELINUX_CHANGE_POLICY(V1_33),
  PROC_MOUNT_TYPE(V1_33),
  POD_LEVEL_RESOURCES(V1_34),
  POD_OBSERVED_GENERATION_TRACKING(V1_34),
  SPREAD_SELECTOR_MERGE(V1_34),
  CLEARING_NOMINATED_NODE_NAME_AFTER_BINDING(V1_35),
  POD_TOPOLOGY_LABELS_ADMISSION(V1_35),
  CONTAINER_RESTART_RULES(V1_35),
  IMAGE_VOLUME(V1_35),
  ENV_FILES(V1_35),
  HOSTNAME_OVERRIDE(V1_35),
  IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING(V1_36),
  IN_PLACE_POD_VERTICAL_SCALING_INIT_CONTAINERS(V1_36),
  RESTART_ALL_CONTAINERS_ON_CONTAINER_EXITS(V1_36),
  RESOURCE_HEALTH_STATUS(V1_36),
  DRA_EXTENDED_RESOURCE(V1_36),

  // Workloads
  HPA_CONFIGURABLE_TOLERANCE(V1_35),

  // Network
  MULTI_CIDR_SERVICE_ALLOCATOR(V1_33),

  // Storage
  VOLUME_ATTRIBUTES_CLASS(V1_34),

  // Devices
  DYNAMIC_RESOURCE_ALLOCATION(V1_34),
  DRA_CONSUMABLE_CAPACITY(V1_36),
  DRA_DEVICE_BINDING_CONDITIONS(V1_36),
  DRA_DEVICE_TAINTS(V1_36),
  DRA_PARTITIONABLE_DEVICES(V1_36),
  DRA_RESOURCE_CLAIM_GRANULAR_STATUS_AUTHORIZATION(V1_36),

  // Admission
  MUTATING_ADMISSION_POLICY(V1_36),

  // CEL libraries. They have no gates: new expressions may use one a release after it was added.
  CEL_SEMVER(V1_34),

  // Access and the server itself
  TOKEN_REQUEST_SERVICE_ACCOUNT_UID_VALIDATION(V1_34),
  CONSTRAINED_IMPERSONATION(V1_36),
  COMPONENT_STATUSZ(V1_36);

  private final Release since;

  Feature(Release since) {
    this.since = since;
  }

  public Release since() {
    return since;
  }
}
