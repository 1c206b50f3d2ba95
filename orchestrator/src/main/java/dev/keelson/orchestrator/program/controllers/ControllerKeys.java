package dev.keelson.orchestrator.program.controllers;

import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.TokenKeys;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * With what controllers sign, and what they publish. Those whose key is missing do not run.
 *
 * @param rootAuthorities by which clients know the API servers; empty if that is not known
 * @param tokens for tokens in Secrets
 * @param signer for certificate requests
 * @param signedFor how long a signed certificate is valid at most
 */
public record ControllerKeys(Supplier<List<X509Certificate>> rootAuthorities, Optional<Supplier<TokenKeys>> tokens,
    Optional<Supplier<Identity>> signer, Duration signedFor) {
  /** kube-controller-manager's --cluster-signing-duration. */
  static final Duration SIGNED_FOR = Duration.ofDays(365);

  /** Nothing to sign with. */
  public static ControllerKeys none(List<X509Certificate> rootAuthorities) {
    return new ControllerKeys(() -> rootAuthorities, Optional.empty(), Optional.empty(), SIGNED_FOR);
  }

  /** Those of an API server in the same process, which a rotation replaces. */
  public static ControllerKeys of(Supplier<ClusterKeys> keys) {
    return new ControllerKeys(() -> keys.get().rootAuthorities(), Optional.of(() -> keys.get().tokens()),
        keys.get().signer().map(_ -> () -> keys.get().signer().orElseThrow()), SIGNED_FOR);
  }
}
