package dev.keelson.orchestrator.program.controllers;

import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.TokenKeys;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * With what controllers sign, and what they publish. Those whose key is missing do not run.
 *
 * @param rootAuthorities by which clients know the API servers; empty if that is not known
 * @param tokens for tokens in Secrets
 * @param signer for certificate requests
 * @param signedFor how long a signed certificate is valid at most
 */
public record ControllerKeys(List<X509Certificate> rootAuthorities, Optional<TokenKeys> tokens,
    Optional<Identity> signer, Duration signedFor) {
  /** kube-controller-manager's --cluster-signing-duration. */
  static final Duration SIGNED_FOR = Duration.ofDays(365);

  public ControllerKeys {
    rootAuthorities = List.copyOf(rootAuthorities);
  }

  /** Nothing to sign with. */
  public static ControllerKeys none(List<X509Certificate> rootAuthorities) {
    return new ControllerKeys(rootAuthorities, Optional.empty(), Optional.empty(), SIGNED_FOR);
  }

  /** Those of an API server in the same process. */
  public static ControllerKeys of(ClusterKeys keys) {
    return new ControllerKeys(keys.rootAuthorities(), Optional.of(keys.tokens()), keys.signer(), SIGNED_FOR);
  }
}
