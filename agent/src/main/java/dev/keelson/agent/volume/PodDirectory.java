package dev.keelson.agent.volume;

import dev.keelson.orchestrator.types.core.v1.Pod;
import java.nio.file.Path;

/** A pod's directory, named by its uid. Subdirectories have kubelet's names, because tools depend on them. */
record PodDirectory(Path directory) {
  static PodDirectory of(Path pods, Pod pod) {
    return new PodDirectory(pods.resolve(pod.uid()));
  }

  /** Returns the path of a volume of a kind such as {@code empty-dir}. */
  Path volume(String kind, String name) {
    return directory.resolve("volumes").resolve("kubernetes.io~" + kind).resolve(name);
  }

  /** Returns the directory with a link for each volume of a CSI driver. */
  Path driverLinks() {
    return directory.resolve("plugins").resolve("kubernetes.io~csi");
  }

  /** Returns the directory with a link for each claim of an NFS volume. */
  Path nfsLinks() {
    return directory.resolve("plugins").resolve("kubernetes.io~nfs");
  }

  Path subPathsDirectory() {
    return directory.resolve("volume-subpaths");
  }

  /** Whether a path below {@code pods} is in the {@link #subPathsDirectory} of some pod. */
  static boolean isSubPathMount(Path pods, Path path) {
    return path.startsWith(new PodDirectory(pods.resolve(pods.relativize(path).getName(0))).subPathsDirectory());
  }

  /** Returns the mount point of the subPath for one of a container's mounts. */
  Path subPathMount(String volume, String container, int index) {
    return subPathsDirectory().resolve(volume).resolve(container).resolve(Integer.toString(index));
  }

  /** Returns the empty directory that is mounted for a {@code subPath} that a ConfigMap or Secret lacks. */
  Path absentSubPath(String volume, String container, int index) {
    return directory.resolve("absent-subpaths").resolve(volume).resolve(container).resolve(Integer.toString(index));
  }
}
