package dev.keelson.orchestrator.pki;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All keys and certificates of an API server.
 *
 * @param serving the certificate presented to clients
 * @param rootAuthorities the CAs that verify the server, for {@code kube-root-ca.crt} and kubeconfig files
 * @param clientAuthorities the CAs of client certificates
 * @param signer the CA that signs certificate requests; empty if the operator keeps its key elsewhere
 * @param frontProxy the credentials for aggregated API servers, which trust the user that this server names
 */
public record ClusterKeys(
    Identity serving,
    List<X509Certificate> rootAuthorities,
    List<X509Certificate> clientAuthorities,
    Optional<Identity> signer,
    FrontProxy frontProxy,
    TokenKeys tokens) {
  /**
   * The front proxy's keys. It has its own CA, or any holder of a cluster certificate could impersonate users.
   *
   * @param identity the client certificate that this server presents
   * @param authorities the CAs with which other servers verify that certificate
   * @param callerAuthorities the CAs of proxies that may name the user of a request to this server; empty for none
   */
  public record FrontProxy(
      Identity identity, List<X509Certificate> authorities, List<X509Certificate> callerAuthorities) {
    /** The common name in certificates that Keelson generates. */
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

  /** Returns the CAs that the TLS handshake offers to clients, so that they choose an accepted certificate. */
  public List<X509Certificate> callerAuthorities() {
    return Stream.concat(clientAuthorities.stream(), frontProxy.callerAuthorities().stream()).distinct().toList();
  }
}
