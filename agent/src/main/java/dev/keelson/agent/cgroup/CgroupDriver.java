package dev.keelson.agent.cgroup;

import dev.keelson.orchestrator.pod.QosClass;
import java.util.Locale;
import java.util.Optional;

/**
 * Who creates the cgroups of pods and containers, and so what they are called. The names are kubelet's. Paths are
 * relative to the mount point of a hierarchy.
 */
public enum CgroupDriver {
  /** Agent and runtime create directories: {@code kubepods/burstable/podUID/ID}. */
  CGROUPFS,
  /** systemd creates units: {@code kubepods.slice/kubepods-burstable.slice/kubepods-burstable-podUID.slice/…}. */
  SYSTEMD;

  private static final String TOP = "kubepods";
  private static final String POD = "pod";
  private static final String SLICE = ".slice";
  private static final String SCOPE = ".scope";

  /** As {@code --cgroup-driver} has it. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The group of all pods. */
  String top() {
    return this == SYSTEMD ? TOP + SLICE : TOP;
  }

  /** The group that contains the pods of a class. */
  String path(QosClass quality) {
    if (directory(quality).isEmpty()) {
      return top();
    }
    return top() + "/" + (this == SYSTEMD ? TOP + "-" + directory(quality) + SLICE : directory(quality));
  }

  /** In the name of a slice, a dash separates the levels of the tree. */
  String path(QosClass quality, String podUid) {
    return path(quality) + "/" + podPrefix(quality) + (this == SYSTEMD ? podUid.replace('-', '_') + SLICE : podUid);
  }

  /** Guaranteed pods have no group of their class: they are directly below the top. */
  private static String directory(QosClass quality) {
    return switch (quality) {
      case GUARANTEED -> "";
      case BURSTABLE -> "burstable";
      case BEST_EFFORT -> "besteffort";
    };
  }

  private String podPrefix(QosClass quality) {
    if (this == CGROUPFS) {
      return POD;
    }
    return TOP + "-" + (directory(quality).isEmpty() ? "" : directory(quality) + "-") + POD;
  }

  /** Empty if this child of a class's group is not a pod's. */
  Optional<String> podUid(QosClass quality, String group) {
    if (!group.startsWith(podPrefix(quality))) {
      return Optional.empty();
    }
    var rest = group.substring(podPrefix(quality).length());
    return Optional.of(this == SYSTEMD ? rest.replace(SLICE, "").replace('_', '-') : rest);
  }

  /** Empty if this child of a pod's group is not a container's. Scopes are called {@code RUNTIME-ID.scope}. */
  Optional<String> containerId(String group) {
    if (this == CGROUPFS) {
      return Optional.of(group);
    }
    return group.endsWith(SCOPE) && !group.startsWith("crio-conmon-")
        ? Optional.of(group.substring(group.lastIndexOf('-') + 1, group.length() - SCOPE.length())) : Optional.empty();
  }
}
