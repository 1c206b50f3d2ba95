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
 * The keys that controllers sign with, and the CAs that they publish. A controller whose key is missing does not run.
 *
 * @param rootAuthorities the CAs with which clients verify the API servers; empty if they are not known
 * @param tokens the keys for tokens in Secrets
 * @param signer the CA for CertificateSigningRequests
 * @param signedFor the maximum validity of a signed certificate
 */
public record ControllerKeys(Supplier<List<X509Certificate>> rootAuthorities, Optional<Supplier<TokenKeys>> tokens,
    Optional<Supplier<Identity>> signer, Duration signedFor) {
  /** kube-controller-manager's --cluster-signing-duration. */
  static final Duration SIGNING_DURATION = Duration.ofDays(365);

  /** Returns the CAs to publish, without any signing keys. */
  public static ControllerKeys none(List<X509Certificate> rootAuthorities) {
    return new ControllerKeys(() -> rootAuthorities, Optional.empty(), Optional.empty(), SIGNING_DURATION);
  }

  /** Returns the keys of an API server in the same process. They follow its key rotations. */
  public static ControllerKeys of(Supplier<ClusterKeys> keys) {
    return new ControllerKeys(() -> keys.get().rootAuthorities(), Optional.of(() -> keys.get().tokens()),
        keys.get().signer().map(_ -> () -> keys.get().signer().orElseThrow()), SIGNING_DURATION);
  }
}
