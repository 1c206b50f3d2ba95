package dev.keelson.agent.runtime.config;

import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.runtime.cri.proto.NamespaceMode;
import dev.keelson.agent.runtime.cri.proto.NamespaceOption;
import dev.keelson.agent.runtime.cri.proto.PodSandboxConfig;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import java.util.Optional;

/** Computes which of the node's namespaces a pod uses, and which its containers share. */
public final class Namespaces {
  private Namespaces() {}

  public static NamespaceOption of(PodSpec spec) {
    return NamespaceOption.newBuilder()
        .setNetwork(spec.hostNetwork() ? NamespaceMode.NODE : NamespaceMode.POD)
        .setIpc(spec.hostIPC() ? NamespaceMode.NODE : NamespaceMode.POD)
        .setPid(pidMode(spec))
        .build();
  }

  /**
   * Returns the namespaces of a container in a sandbox.
   *
   * @param target the container whose PID namespace it joins
   * @throws ConfigFailure if the sandbox lacks the user namespace that the pod asks for
   */
  public static NamespaceOption of(PodSpec spec, PodSandboxConfig sandbox, Optional<String> target)
      throws ConfigFailure {
    var namespaces = of(spec).toBuilder();
    target.ifPresent(id -> namespaces.setPid(NamespaceMode.TARGET).setTargetId(id));
    var sandboxOptions = sandbox.getLinux().getSecurityContext().getNamespaceOptions();
    if (sandboxOptions.hasUsernsOptions()) {
      namespaces.setUsernsOptions(sandboxOptions.getUsernsOptions());
    } else if (hasUserNamespace(spec)) {
      throw new ConfigFailure("the pod has `spec.hostUsers: false`, but an earlier agent created its sandbox without a"
          + " user namespace; delete the pod and create it again");
    }
    return namespaces.build();
  }

  public static boolean hasUserNamespace(PodSpec spec) {
    return !spec.hostUsers().orElse(true);
  }

  private static NamespaceMode pidMode(PodSpec spec) {
    if (spec.hostPID()) {
      return NamespaceMode.NODE;
    }
    return spec.shareProcessNamespace().orElse(false) ? NamespaceMode.POD : NamespaceMode.CONTAINER;
  }
}
