package dev.keelson.agent.cgroup;

import dev.keelson.orchestrator.pod.QosClass;
import java.util.Locale;
import java.util.Optional;

/**
 * The cgroup driver, which determines the names of the cgroups of pods and containers. The names are kubelet's. Paths
 * are relative to the mount point of a hierarchy.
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

  /** Returns the value for {@code --cgroup-driver}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the parent cgroup of all pods. */
  String top() {
    return this == SYSTEMD ? TOP + SLICE : TOP;
  }

  /** Returns the cgroup of a QoS class. */
  String path(QosClass qosClass) {
    if (directory(qosClass).isEmpty()) {
      return top();
    }
    return top() + "/" + (this == SYSTEMD ? TOP + "-" + directory(qosClass) + SLICE : directory(qosClass));
  }

  /** Returns a pod's cgroup. Slice names replace the UID's dashes, because a dash separates levels there. */
  String path(QosClass qosClass, String podUid) {
    return path(qosClass) + "/" + podPrefix(qosClass) + (this == SYSTEMD ? podUid.replace('-', '_') + SLICE : podUid);
  }

  /** Guaranteed pods have no QoS cgroup: they are directly below {@link #top}. */
  private static String directory(QosClass qosClass) {
    return switch (qosClass) {
      case GUARANTEED -> "";
      case BURSTABLE -> "burstable";
      case BEST_EFFORT -> "besteffort";
    };
  }

  private String podPrefix(QosClass qosClass) {
    if (this == CGROUPFS) {
      return POD;
    }
    return TOP + "-" + (directory(qosClass).isEmpty() ? "" : directory(qosClass) + "-") + POD;
  }

  /** Returns the pod UID in the name of a child of a QoS cgroup; empty if the child is not a pod's cgroup. */
  Optional<String> podUid(QosClass qosClass, String group) {
    if (!group.startsWith(podPrefix(qosClass))) {
      return Optional.empty();
    }
    var rest = group.substring(podPrefix(qosClass).length());
    return Optional.of(this == SYSTEMD ? rest.replace(SLICE, "").replace('_', '-') : rest);
  }

  /** Returns the container ID in the name of a child of a pod's cgroup, if any. Scopes are {@code RUNTIME-ID.scope}. */
  Optional<String> containerId(String group) {
    if (this == CGROUPFS) {
      return Optional.of(group);
    }
    return group.endsWith(SCOPE) && !group.startsWith("crio-conmon-")
        ? Optional.of(group.substring(group.lastIndexOf('-') + 1, group.length() - SCOPE.length())) : Optional.empty();
  }
}
