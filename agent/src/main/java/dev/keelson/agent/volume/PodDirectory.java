package dev.keelson.agent.volume;

import dev.keelson.orchestrator.types.core.v1.Pod;
import java.nio.file.Path;

/**
 * The directory of one pod. Its subdirectories have the same names as kubelet's, because people and programs look for
 * them.
 *
 * @param directory named by the pod's uid
 */
record PodDirectory(Path directory) {
  static PodDirectory of(Path pods, Pod pod) {
    return new PodDirectory(pods.resolve(pod.uid()));
  }

  /** Where a volume is; {@code kind} is such as {@code empty-dir}. */
  Path volume(String kind, String name) {
    return directory.resolve("volumes").resolve("kubernetes.io~" + kind).resolve(name);
  }

  /** Has a link for each volume of a CSI driver. */
  Path driverLinks() {
    return directory.resolve("plugins").resolve("kubernetes.io~csi");
  }

  /** Has a link for each claim of an NFS volume. */
  Path nfsLinks() {
    return directory.resolve("plugins").resolve("kubernetes.io~nfs");
  }

  Path parts() {
    return directory.resolve("volume-subpaths");
  }

  /** Whether a path below {@code pods} is in the {@link #parts} of some pod. */
  static boolean isPart(Path pods, Path path) {
    return path.startsWith(new PodDirectory(pods.resolve(pods.relativize(path).getName(0))).parts());
  }

  /** Where a part of a volume is shown, for one of the mounts of a container. */
  Path part(String volume, String container, int index) {
    return parts().resolve(volume).resolve(container).resolve(Integer.toString(index));
  }

  /** The empty directory that is mounted for a {@code subPath} which a ConfigMap, Secret or the like does not have. */
  Path absentPart(String volume, String container, int index) {
    return directory.resolve("absent-subpaths").resolve(volume).resolve(container).resolve(Integer.toString(index));
  }
}
