package dev.keelson.orchestrator.volume.data;

import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.volume.VolumeAnnotations;

/** Reads the parameters and annotations of local storage, which agents provision. */
public final class LocalStorage {
  /** The parameter of a StorageClass whose volumes cannot exceed their size. */
  public static final String ENFORCE_SIZE = "enforceSize";

  /** The annotation on the volumes of a class with {@link #ENFORCE_SIZE}. */
  public static final String ENFORCED_SIZE = "keelson.dev/enforced-size";

  /** A node's annotation with the space for new volumes: {@code BYTES KUBELET-VERSION}. */
  public static final String FREE_SPACE = "keelson.dev/volume-room";

  private static final long MIB = 1 << 20;
  /** A smaller ext4 would consist mostly of its journal. */
  private static final long BYTES_MIN = 16 * MIB;
  /** More than any disk has, and far enough from an overflow for sums. */
  private static final long BYTES_MAX = 1L << 53;

  private LocalStorage() {}

  public static boolean isSized(PersistentVolume volume) {
    return volume.annotation(ENFORCED_SIZE).equals("true");
  }

  public static boolean isSized(StorageClass storageClass) {
    return ReplicatedStorage.isReplicated(storageClass)
        || (storageClass.provisioner().equals(VolumeAnnotations.LOCAL_PROVISIONER)
            && storageClass.parameters().getOrZero(ENFORCE_SIZE).equals("true"));
  }

  /** The disk space that a sized volume takes for a request. */
  public static long allocation(long requestedBytes) {
    return Math.ceilDiv(Math.clamp(requestedBytes, BYTES_MIN, BYTES_MAX), MIB) * MIB;
  }

  /** The bytes available for new volumes. A node that was rolled back keeps the annotation, but has none. */
  public static long freeBytes(Node node) {
    var words = node.annotation(FREE_SPACE).split(" ", -1);
    return words.length == 2 && words[1].equals(node.status().nodeInfo().kubeletVersion())
        && words[0].matches("\\d{1,18}") ? Long.parseLong(words[0]) : 0;
  }

  /** The value of {@link #FREE_SPACE}. */
  public static String freeSpaceText(Node node, long bytes) {
    return bytes + " " + node.status().nodeInfo().kubeletVersion();
  }
}
