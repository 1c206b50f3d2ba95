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
      description = "Client certificate for connections to node agents (default: generated, signed by the cluster's"
          + " CA).")
  @Nullable Path clientCertificate;

  @Option(names = "--kubelet-client-key", paramLabel = "FILE",
      description = "Private key for --kubelet-client-certificate.")
  @Nullable Path clientKey;

  @Option(names = "--kubelet-certificate-authority", paramLabel = "FILE",
      description = "CA bundle for verifying the serving certificates of all node agents (default: the cluster's CA,"
          + " and only nodes with a certificate from it are verified).")
  @Nullable Path certificateAuthority;

  @Option(names = "--kubelet-preferred-address-types", paramLabel = "TYPE", split = ",",
      defaultValue = "InternalIP,ExternalIP,Hostname",
      description = "Node address types for connections to node agents, in order of preference: Hostname, InternalDNS,"
          + " InternalIP, ExternalDNS, ExternalIP (default: ${DEFAULT-VALUE}).")
  List<String> addressTypes = NodeTrust.ADDRESS_TYPES;

  NodeTrust trust() throws IOException {
    if ((clientCertificate == null) != (clientKey == null)) {
      throw new IOException("--kubelet-client-certificate and --kubelet-client-key must be specified together");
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
