package dev.keelson.agent.runtime.config;

import dev.keelson.agent.pod.environment.DnsConfig;
import dev.keelson.agent.pod.environment.HostName;
import dev.keelson.agent.runtime.cri.proto.DNSConfig;
import dev.keelson.agent.runtime.cri.proto.IDMapping;
import dev.keelson.agent.runtime.cri.proto.LinuxPodSandboxConfig;
import dev.keelson.agent.runtime.cri.proto.LinuxSandboxSecurityContext;
import dev.keelson.agent.runtime.cri.proto.NamespaceMode;
import dev.keelson.agent.runtime.cri.proto.PodSandboxConfig;
import dev.keelson.agent.runtime.cri.proto.PodSandboxMetadata;
import dev.keelson.agent.runtime.cri.proto.PortMapping;
import dev.keelson.agent.runtime.cri.proto.Protocol;
import dev.keelson.agent.runtime.cri.proto.UserNamespace;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/** Computes the CRI configuration of a pod's sandbox. */
public final class SandboxConfig {
  private SandboxConfig() {}

  /**
   * Returns the configuration for one attempt to create the sandbox.
   *
   * @param domain the cluster domain
   * @param cgroupParent where the runtime puts the pod's cgroups
   */
  public static PodSandboxConfig of(
      Pod pod, int attempt, DnsConfig dns, String domain, String cgroupParent, Path logs) {
    var metadata = pod.metadata();
    var spec = pod.spec();
    var config = PodSandboxConfig.newBuilder()
        .setMetadata(PodSandboxMetadata.newBuilder().setName(pod.name()).setNamespace(pod.namespace()).setUid(pod.uid())
            .setAttempt(attempt))
        .setLogDirectory(logs.toString())
        .setDnsConfig(DNSConfig.newBuilder().addAllServers(dns.servers()).addAllSearches(dns.searches())
            .addAllOptions(dns.options()))
        .addAllPortMappings(ports(spec))
        .putAllLabels(new TreeMap<>(metadata.labels()))
        .putLabels(Labels.POD_NAME, pod.name())
        .putLabels(Labels.POD_NAMESPACE, pod.namespace())
        .putLabels(Labels.POD_UID, pod.uid())
        .putAllAnnotations(new TreeMap<>(metadata.annotations()))
        .setLinux(linux(spec, cgroupParent));
    if (!spec.hostNetwork()) {
      config.setHostname(HostName.of(pod, domain));
    }
    return config.build();
  }

  /**
   * Updates the privileged flag for the creation of a container. The runtime checks this configuration, not the running
   * sandbox, and a privileged ephemeral container may have been added since.
   */
  public static PodSandboxConfig withCurrentPrivilege(PodSandboxConfig original, Pod pod) {
    var config = original.toBuilder();
    config.getLinuxBuilder().getSecurityContextBuilder().setPrivileged(isPrivileged(pod.spec()));
    return config.build();
  }

  /** Adds a user namespace that maps the users and groups from 0 to a range of the node's. */
  public static PodSandboxConfig withUserNamespace(PodSandboxConfig sandbox, long firstHostId, int length) {
    var range = IDMapping.newBuilder().setHostId((int) firstHostId).setLength(length).build(); // unsigned in CRI
    var config = sandbox.toBuilder();
    config.getLinuxBuilder().getSecurityContextBuilder().getNamespaceOptionsBuilder()
        .setUsernsOptions(UserNamespace.newBuilder().setMode(NamespaceMode.POD).addUids(range).addGids(range));
    return config.build();
  }

  private static boolean isPrivileged(PodSpec spec) {
    return Containers.all(spec).stream().anyMatch(each -> each.securityContext().privileged().orElse(false));
  }

  private static LinuxPodSandboxConfig linux(PodSpec spec, String cgroupParent) {
    var security = LinuxSandboxSecurityContext.newBuilder()
        .setNamespaceOptions(Namespaces.of(spec))
        .setPrivileged(isPrivileged(spec));
    SecurityOptions.seLinux(spec.securityContext().seLinuxOptions()).ifPresent(security::setSelinuxOptions);
    var linux = LinuxPodSandboxConfig.newBuilder().setCgroupParent(cgroupParent).setSecurityContext(security);
    spec.securityContext().sysctls().forEach(each -> linux.putSysctls(each.name(), each.value()));
    return linux.build();
  }

  /** Returns the host port mappings, which a hostNetwork pod does not need. */
  private static List<PortMapping> ports(PodSpec spec) {
    var mappings = new ArrayList<PortMapping>();
    if (!spec.hostNetwork()) {
      Containers.withResources(spec).stream().flatMap(each -> each.ports().stream())
          .filter(port -> port.hostPort() != 0)
          .forEach(port -> mappings.add(PortMapping.newBuilder()
              .setProtocol(Protocol.valueOf(port.hasProtocol() ? port.protocolText().toUpperCase(Locale.ROOT) : "TCP"))
              .setContainerPort(port.containerPort()).setHostPort(port.hostPort())
              .setHostIp(port.hostIP()).build()));
    }
    return mappings;
  }
}
