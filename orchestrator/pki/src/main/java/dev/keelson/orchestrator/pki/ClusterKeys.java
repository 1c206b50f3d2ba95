package dev.keelson.orchestrator.pki;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All keys and certificates of an API server.
 *
 * @param serving what clients are shown
 * @param rootAuthorities by which clients know the server: the ConfigMap {@code kube-root-ca.crt}, kubeconfig files
 * @param clientAuthorities whose certificates name users
 * @param frontProxy by which servers of parts of the API know this one, and believe it who calls
 * @param signer the authority that signs for others; empty where the operator keeps its key elsewhere
 */
public record ClusterKeys(
    Identity serving,
    List<X509Certificate> rootAuthorities,
    List<X509Certificate> clientAuthorities,
    Optional<Identity> signer,
    FrontProxy frontProxy,
    TokenKeys tokens) {
  /**
   * Has its own authority. Otherwise everybody with a certificate of the cluster's CA could claim to be another user.
   *
   * @param identity what this server shows
   * @param authorities by which others verify that
   * @param callerAuthorities whose certificates may name the user of a request to this server; empty for none
   */
  public record FrontProxy(
      Identity identity, List<X509Certificate> authorities, List<X509Certificate> callerAuthorities) {
    /** The common name in certificates that are made here. */
    public static final String NAME = "front-proxy-client";

    public FrontProxy {
      authorities = List.copyOf(authorities);
      callerAuthorities = List.copyOf(callerAuthorities);
    }
  }

  public ClusterKeys {
    rootAuthorities = List.copyOf(rootAuthorities);
    clientAuthorities = List.copyOf(clientAuthorities);
  }

  /** Those that clients are told of, so that they choose a certificate that counts here. */
  public List<X509Certificate> callerAuthorities() {
    return Stream.concat(clientAuthorities.stream(), frontProxy.callerAuthorities().stream()).distinct().toList();
  }
}
