package dev.keelson.orchestrator.volume;

import dev.keelson.orchestrator.types.ApiObject;
import java.util.List;

/** The annotations of volumes and claims with which binder, scheduler and provisioners coordinate. */
public final class VolumeAnnotations {
  /** On a claim: both sides of the binding have been written. */
  public static final String BIND_COMPLETED = "pv.kubernetes.io/bind-completed";

  /** On volumes and claims: the controller, not the user, made the binding, so it may undo it. */
  public static final String BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";

  /** On a volume: its provisioner, which therefore has to delete it. */
  public static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";

  /** On a claim: which provisioner shall create its volume. */
  public static final String PROVISIONER = "volume.kubernetes.io/storage-provisioner";

  /** The name of {@link #PROVISIONER} before 1.23. */
  public static final String OLD_PROVISIONER = "volume.beta.kubernetes.io/storage-provisioner";

  /** On a claim whose volume waits for its pod: the pod's node. */
  public static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

  /** On volumes and claims: the CSI driver that has replaced their provisioner. */
  public static final String MIGRATED_TO = "pv.kubernetes.io/migrated-to";

  /** On a volume that has grown: the size of its file system, until a node has expanded that too. */
  public static final String PRE_RESIZE_CAPACITY = "volume.alpha.kubernetes.io/pre-resize-capacity";

  /** On a node: the controller attaches its volumes. */
  public static final String MANAGED_ATTACH = "volumes.kubernetes.io/controller-managed-attach-detach";

  /** On a storage class: either of these makes it the default. */
  public static final List<String> DEFAULT_CLASS = List.of(
      "storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class");

  /** The name of the provisioner that the agents of nodes run. */
  public static final String LOCAL_PROVISIONER = "local.keelson.dev";

  /** The name of the provisioner of replicated volumes, which the servers run. */
  public static final String REPLICATED_PROVISIONER = "replicated.keelson.dev";

  /** On a claim or volume: the deprecated form of spec.storageClassName, which it overrides. */
  public static final String OLD_CLASS = "volume.beta.kubernetes.io/storage-class";

  private VolumeAnnotations() {}

  /** Whether the volumes of this provisioner are on the disks of nodes, and managed by their agents. */
  public static boolean isBuiltIn(String provisioner) {
    return provisioner.equals(LOCAL_PROVISIONER) || provisioner.equals(REPLICATED_PROVISIONER);
  }

  public static void put(ApiObject object, String name, String value) {
    object.editMetadata().editAnnotations().put(name, value);
  }
}
