package dev.keelson.orchestrator.controller.attach;

import dev.keelson.orchestrator.fencing.FencedNodes;
import dev.keelson.orchestrator.types.core.v1.AttachedVolume;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.volume.CsiVolume;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The volume state in a Node object. Volumes are identified by their unique names.
 *
 * @param inUse the volumes that the node has mounted, or is about to mount
 * @param attached {@code status.volumesAttached}, without the volumes that are not CSI's
 * @param fenced the names of the PersistentVolumes whose pods were stopped by fencing
 */
record NodeVolumes(String name, State state, boolean managed, Set<String> inUse, Set<String> attached,
    Set<String> fenced) {
  private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

  enum State { READY, NOT_READY, OUT_OF_SERVICE, DELETED }

  static NodeVolumes of(Node node) {
    var status = node.status();
    return new NodeVolumes(node.name(), state(node),
        node.metadata().annotations().containsKey(VolumeAnnotations.MANAGED_ATTACH),
        csiOnly(status.volumesInUse().stream()),
        csiOnly(status.volumesAttached().stream().map(AttachedVolume::name)), FencedNodes.volumes(node));
  }

  /** Returns the state of a deleted node, whose machine may still have the last reported volumes mounted. */
  static NodeVolumes deleted(String name, Set<String> lastInUse) {
    return new NodeVolumes(name, State.DELETED, false, lastInUse, Set.of(), Set.of());
  }

  boolean isFenced(Attachment attachment) {
    return attachment.object().spec().source().persistentVolumeName().filter(fenced::contains).isPresent();
  }

  private static State state(Node node) {
    if (node.spec().taints().stream().anyMatch(taint -> taint.key().equals(OUT_OF_SERVICE))) {
      return State.OUT_OF_SERVICE;
    }
    return node.status().isTrue("Ready") ? State.READY : State.NOT_READY;
  }

  private static Set<String> csiOnly(Stream<String> names) {
    return names.filter(NodeVolumes::isCsi).collect(Collectors.toUnmodifiableSet());
  }

  static boolean isCsi(String uniqueName) {
    return uniqueName.startsWith(CsiVolume.NAME_PREFIX) && uniqueName.contains("^");
  }

  /** Indexes volumes by attachment name. Works even if their PersistentVolumes are gone. */
  Map<String, String> byAttachment(Set<String> uniqueNames) {
    var found = new HashMap<String, String>();
    for (var volume : uniqueNames) {
      int separator = volume.indexOf('^');
      var driver = volume.substring(CsiVolume.NAME_PREFIX.length(), separator);
      found.put(CsiVolume.attachmentName(driver, volume.substring(separator + 1), name), volume);
    }
    return found;
  }
}
