package dev.keelson.agent.runtime.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import dev.keelson.orchestrator.object.Metadata;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Computes the CRI configuration of a pod's sandbox. */
public final class SandboxConfig {
  private SandboxConfig() {}

  /**
   * For one attempt.
   *
   * @param domain of the cluster
   * @param cgroupParent where the runtime puts the pod's cgroups
   */
  public static PodSandboxConfig of(
      ObjectNode pod, int attempt, DnsConfig dns, String domain, String cgroupParent, Path logs) {
    var metadata = pod.path("metadata");
    var spec = pod.path("spec");
    var config = PodSandboxConfig.newBuilder()
        .setMetadata(PodSandboxMetadata.newBuilder().setName(Metadata.name(pod))
            .setNamespace(Metadata.namespace(pod)).setUid(Metadata.uid(pod))
            .setAttempt(attempt))
        .setLogDirectory(logs.toString())
        .setDnsConfig(DNSConfig.newBuilder().addAllServers(dns.servers()).addAllSearches(dns.searches())
            .addAllOptions(dns.options()))
        .addAllPortMappings(ports(spec))
        .putAllLabels(texts(metadata.path("labels")))
        .putLabels(Labels.POD_NAME, Metadata.name(pod))
        .putLabels(Labels.POD_NAMESPACE, Metadata.namespace(pod))
        .putLabels(Labels.POD_UID, Metadata.uid(pod))
        .putAllAnnotations(texts(metadata.path("annotations")))
        .setLinux(linux(spec, cgroupParent));
    if (!spec.path("hostNetwork").asBoolean(false)) {
      config.setHostname(HostName.of(pod, domain));
    }
    return config.build();
  }

  /**
   * For creating a container of the pod as it is now. A runtime looks at this, not at the sandbox that runs, before it
   * allows a privileged container, and one for debugging may have been added since.
   */
  public static PodSandboxConfig current(PodSandboxConfig made, ObjectNode pod) {
    var config = made.toBuilder();
    config.getLinuxBuilder().getSecurityContextBuilder().setPrivileged(isPrivileged(pod.path("spec")));
    return config.build();
  }

  /** With a user namespace that maps the users and groups from 0 to a range of the node's. */
  public static PodSandboxConfig withUsers(PodSandboxConfig sandbox, long firstHostId, int length) {
    var range = IDMapping.newBuilder().setHostId((int) firstHostId).setLength(length).build(); // unsigned in CRI
    var config = sandbox.toBuilder();
    config.getLinuxBuilder().getSecurityContextBuilder().getNamespaceOptionsBuilder()
        .setUsernsOptions(UserNamespace.newBuilder().setMode(NamespaceMode.POD).addUids(range).addGids(range));
    return config.build();
  }

  private static boolean isPrivileged(JsonNode spec) {
    return Stream.concat(containers(spec), spec.path("ephemeralContainers").valueStream())
        .anyMatch(each -> each.path("securityContext").path("privileged").asBoolean(false));
  }

  private static Map<String, String> texts(JsonNode fields) {
    var texts = new TreeMap<String, String>();
    fields.propertyStream().forEach(field -> texts.put(field.getKey(), field.getValue().asText()));
    return texts;
  }

  private static LinuxPodSandboxConfig linux(JsonNode spec, String cgroupParent) {
    var security = LinuxSandboxSecurityContext.newBuilder()
        .setNamespaceOptions(Namespaces.of(spec))
        .setPrivileged(isPrivileged(spec));
    SecurityContext.seLinux(spec.path("securityContext").path("seLinuxOptions")).ifPresent(security::setSelinuxOptions);
    var linux = LinuxPodSandboxConfig.newBuilder().setCgroupParent(cgroupParent).setSecurityContext(security);
    spec.path("securityContext").path("sysctls").forEach(
        each -> linux.putSysctls(each.path("name").asText(), each.path("value").asText()));
    return linux.build();
  }

  private static Stream<JsonNode> containers(JsonNode spec) {
    return Stream.concat(spec.path("initContainers").valueStream(), spec.path("containers").valueStream());
  }

  /** Ports of the node that lead to the pod's. On the node's own network there is nothing to lead. */
  private static List<PortMapping> ports(JsonNode spec) {
    var mappings = new ArrayList<PortMapping>();
    if (!spec.path("hostNetwork").asBoolean(false)) {
      containers(spec).flatMap(each -> each.path("ports").valueStream())
          .filter(port -> port.path("hostPort").asInt(0) != 0)
          .forEach(port -> mappings.add(PortMapping.newBuilder()
              .setProtocol(Protocol.valueOf(port.path("protocol").asText("TCP").toUpperCase(Locale.ROOT)))
              .setContainerPort(port.path("containerPort").asInt()).setHostPort(port.path("hostPort").asInt())
              .setHostIp(port.path("hostIP").asText("")).build()));
    }
    return mappings;
  }
}
