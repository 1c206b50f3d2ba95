package dev.keelson.orchestrator.relay;

import dev.keelson.orchestrator.pki.Identity;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The operator's settings for connections from this server to the nodes' agents.
 *
 * @param own the client certificate for agents, reloaded periodically; if empty, the cluster's CA signs one
 * @param authorities the CAs of the agents' certificates; empty unless the operator has set them
 * @param addressTypes which of a node's addresses to use, the preferred type first
 */
public record NodeTrust(
    Optional<Supplier<Identity>> own, List<X509Certificate> authorities, List<String> addressTypes) {
  /** The order with which kubeadm configures kube-apiserver. */
  public static final List<String> ADDRESS_TYPES = List.of("InternalIP", "ExternalIP", "Hostname");

  public static final NodeTrust DEFAULT = new NodeTrust(Optional.empty(), List.of(), ADDRESS_TYPES);

  public NodeTrust {
    authorities = List.copyOf(authorities);
    addressTypes = List.copyOf(addressTypes);
  }
}
