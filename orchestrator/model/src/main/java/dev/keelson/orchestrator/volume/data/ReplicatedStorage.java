package dev.keelson.orchestrator.volume.data;

import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeMode;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.types.storage.v1.VolumeBindingMode;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the parameters of replicated storage classes, and which nodes can hold a copy. */
public final class ReplicatedStorage {
  /** The parameter of a StorageClass: how long a copy's node may be lost before another node gets a copy. */
  public static final String REPLACE_AFTER = "replaceAfter";

  /** A node's annotation if it has DRBD. The value is its kubelet version, which a rollback changes. */
  public static final String NODE_SUPPORT = "keelson.dev/drbd";

  private static final Duration DEFAULT_REPLACE_AFTER = Duration.ofMinutes(10);

  private ReplicatedStorage() {}

  public static boolean isReplicated(StorageClass storageClass) {
    return storageClass.provisioner().equals(VolumeAnnotations.REPLICATED_PROVISIONER);
  }

  public static boolean isReplicated(PersistentVolume volume) {
    return !volume.annotation(Replicas.ANNOTATION).isEmpty();
  }

  /** Whether the volume is replicated, and the node has a copy of it, or a retired one. */
  public static boolean involves(PersistentVolume volume, String node) {
    return Replicas.of(volume).filter(replicas -> replicas.involves(node)).isPresent();
  }

  /** Whether a claim's replicated volume has data, but only one current copy of it. */
  public static boolean lacksRedundancy(PersistentVolume volume) {
    return volume.status().phase() == PersistentVolumePhase.BOUND
        && Replicas.of(volume).filter(replicas -> replicas.roles().current().size() == 1).isPresent();
  }

  /** A node behind NAT can be reached only through WireGuard. */
  public static boolean canHoldCopy(Node node) {
    var published = node.annotation(NODE_SUPPORT);
    return !published.isEmpty() && published.equals(node.status().nodeInfo().kubeletVersion())
        && (!NodeIps.isBehindNat(node) || ClusterNetwork.of(node).mode() == ClusterNetwork.Mode.WIREGUARD);
  }

  /** Completes a sentence about a node that cannot hold a copy. */
  public static String requirements(Node node) {
    return !node.annotation(NODE_SUPPORT).isEmpty() && NodeIps.isBehindNat(node)
        ? "is behind NAT, which replication crosses only with --pod-network=wireguard"
        : "needs the package drbd-utils and the kernel module drbd; \"keelson check\" there tells what is missing";
  }

  /** Returns the default for a class without a valid value, such as that of a converted claim. */
  public static Duration replaceAfter(StorageClass storageClass) {
    return parse(storageClass.parameters().getOrZero(REPLACE_AFTER)).orElse(DEFAULT_REPLACE_AFTER);
  }

  private static Optional<Duration> parse(String text) {
    return GoDuration.tryParse(text).filter(Duration::isPositive);
  }

  /** Returns why no volume can be created for a claim of this class; empty if one can. */
  public static Optional<String> unsupportedReason(PersistentVolumeClaim claim, StorageClass storageClass) {
    var name = "storage class \"" + storageClass.name() + "\"";
    var spec = claim.spec();
    var unknown = storageClass.parameters().entrySet().stream()
        .filter(each -> !each.getKey().equals(REPLACE_AFTER) || parse(each.getValue()).isEmpty()).findFirst();
    if (unknown.isPresent()) {
      return Optional.of(name + " has " + unknown.get().getKey() + " \"" + unknown.get().getValue() + "\"; its only"
          + " parameter is " + REPLACE_AFTER + ", a duration such as 30m");
    }
    if (storageClass.volumeBindingMode() != VolumeBindingMode.WAIT_FOR_FIRST_CONSUMER
        || !storageClass.mountOptions().isEmpty() || !storageClass.allowedTopologies().isEmpty()) {
      return Optional.of(name + " must have volumeBindingMode WaitForFirstConsumer, and neither mountOptions nor"
          + " allowedTopologies");
    }
    if (!List.of("ReadWriteOnce", "ReadWriteOncePod").containsAll(spec.accessModes().texts())) {
      return Optional.of("only one node at a time can mount a replicated volume; use the access mode ReadWriteOnce");
    }
    boolean isPlain = spec.volumeMode() != PersistentVolumeMode.BLOCK && spec.selector().isEmpty()
        && !spec.hasDataSource() && !spec.hasDataSourceRef() && spec.volumeAttributesClassName().orElse("").isEmpty();
    return isPlain ? Optional.empty() : Optional.of(name + " creates only empty file systems; create the claim without"
        + " volumeMode Block, selector, dataSource and volumeAttributesClassName");
  }
}
