package dev.keelson.orchestrator.program;

import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.relay.NodeTrust;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of kube-apiserver for connections to the nodes' agents. */
final class KubeletFlags {
  private static final Set<String> ADDRESS_TYPES =
      Set.of("Hostname", "InternalDNS", "InternalIP", "ExternalDNS", "ExternalIP");

  @Option(names = "--kubelet-client-certificate", paramLabel = "FILE",
      description = "Shown to the agents of nodes (default: one that the cluster's authority signs).")
  @Nullable Path clientCertificate;

  @Option(names = "--kubelet-client-key", paramLabel = "FILE", description = "The key of that certificate.")
  @Nullable Path clientKey;

  @Option(names = "--kubelet-certificate-authority", paramLabel = "FILE",
      description = "CA that must have signed the certificates of all nodes' agents (default: the cluster's CA,"
          + " checked only for nodes that have a certificate of it).")
  @Nullable Path certificateAuthority;

  @Option(names = "--kubelet-preferred-address-types", paramLabel = "TYPE", split = ",",
      defaultValue = "InternalIP,ExternalIP,Hostname",
      description = "Which of a node's addresses to use, in order: Hostname, InternalDNS, InternalIP, ExternalDNS,"
          + " ExternalIP (default: ${DEFAULT-VALUE}).")
  List<String> addressTypes = NodeTrust.ADDRESS_TYPES;

  NodeTrust trust() throws IOException {
    if ((clientCertificate == null) != (clientKey == null)) {
      throw new IOException("--kubelet-client-certificate and --kubelet-client-key go together: give both or none");
    }
    for (var type : addressTypes) {
      if (!ADDRESS_TYPES.contains(type)) {
        throw new IOException("--kubelet-preferred-address-types=" + type
            + " is unknown: choose among Hostname, InternalDNS, InternalIP, ExternalDNS, ExternalIP");
      }
    }
    return new NodeTrust(
        clientCertificate == null || clientKey == null
            ? Optional.empty() : Optional.of(new IdentityFiles(clientCertificate, clientKey)),
        certificateAuthority == null ? List.of() : Certificates.read(certificateAuthority), addressTypes);
  }
}
