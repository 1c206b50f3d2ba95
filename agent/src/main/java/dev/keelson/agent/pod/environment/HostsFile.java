package dev.keelson.agent.pod.environment;

import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;

/** Writes the {@code /etc/hosts} of a pod. */
public final class HostsFile {
  /** Programs, and Kubernetes' conformance tests, recognise a managed file by its first line. */
  private static final String POD_HEADER = """
      # Kubernetes-managed hosts file.
      127.0.0.1\tlocalhost
      ::1\tlocalhost ip6-localhost ip6-loopback
      fe00::0\tip6-localnet
      fe00::0\tip6-mcastprefix
      fe00::1\tip6-allnodes
      fe00::2\tip6-allrouters
      """;

  private static final String HOST_NETWORK_HEADER = "# Kubernetes-managed hosts file (host network).\n";
  private static final String ALIASES = "\n# Entries added by HostAliases.\n";

  private HostsFile() {}

  /** Returns the file's text. {@code nodeHosts} is the text of the node's own file, for hostNetwork pods. */
  public static String text(Pod pod, List<String> podAddresses, String domain, String nodeHosts) {
    boolean usesHostNetwork = pod.spec().hostNetwork();
    var text = new StringBuilder(usesHostNetwork ? HOST_NETWORK_HEADER + nodeHosts : POD_HEADER);
    if (!usesHostNetwork) {
      var full = HostName.fqdn(pod, domain);
      podAddresses.forEach(address -> text.append(address).append('\t').append(full.isEmpty() ? "" : full + "\t")
          .append(HostName.ownName(pod)).append('\n'));
    }
    var aliases = pod.spec().hostAliases();
    text.append(aliases.isEmpty() ? "" : ALIASES);
    for (var alias : aliases) {
      text.append(alias.ip()).append('\t').append(String.join("\t", alias.hostnames())).append('\n');
    }
    return text.toString();
  }
}
