package dev.keelson.orchestrator.program.controllers;

import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.TokenKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of kube-controller-manager for keys. Flags that are not set keep their defaults. */
final class SigningFlags {
  @Option(names = "--cluster-signing-cert-file", paramLabel = "FILE",
      description = "CA certificate for signing CertificateSigningRequests, such as those of nodes; usually the API"
          + " server's ca.crt.")
  @Nullable Path signingCertificate;

  @Option(names = "--cluster-signing-key-file", paramLabel = "FILE",
      description = "Private key for --cluster-signing-cert-file; usually ca.key.")
  @Nullable Path signingKey;

  @Option(names = "--cluster-signing-duration", paramLabel = "DURATION",
      description = "Maximum validity of signed certificates (default: 8760h0m0s).")
  @Nullable String signedFor;

  @Option(names = "--service-account-private-key-file", paramLabel = "FILE",
      description = "Private key for signing the tokens in service account Secrets; usually the API server's sa.key.")
  @Nullable Path tokenKey;

  @Option(names = "--root-ca-file", paramLabel = "FILE",
      description = "CA bundle that pods use to verify the API server (default: the CA in the kubeconfig, or the"
          + " cluster's CA for keelson server).")
  @Nullable Path rootAuthority;

  ControllerKeys keys(ControllerKeys defaults) throws IOException {
    return new ControllerKeys(
        rootAuthority == null ? defaults.rootAuthorities() : fixed(Certificates.read(rootAuthority)),
        tokenKey == null ? defaults.tokens() : Optional.of(fixed(TokenKeys.read(tokenKey))),
        signer().map(SigningFlags::fixed).or(defaults::signer),
        signedFor == null ? defaults.signedFor() : duration(signedFor));
  }

  private static <T> Supplier<T> fixed(T value) {
    return () -> value;
  }

  private Optional<Identity> signer() throws IOException {
    var certificate = nonEmpty(signingCertificate);
    var key = nonEmpty(signingKey);
    if (certificate.isPresent() != key.isPresent()) {
      throw new IOException(
          "--cluster-signing-cert-file and --cluster-signing-key-file must be specified together");
    }
    return certificate.isPresent() && key.isPresent()
        ? Optional.of(Identity.read(certificate.get(), key.get())) : Optional.empty();
  }

  /** Treats an empty path as unset: kubeadm passes both flags empty when the CA is external. */
  private static Optional<Path> nonEmpty(@Nullable Path file) {
    return Optional.ofNullable(file).filter(path -> !path.toString().isEmpty());
  }

  private static Duration duration(String text) throws IOException {
    return GoDuration.tryParse(text).filter(Duration::isPositive).orElseThrow(() ->
        new IOException("--cluster-signing-duration=" + text + " is not a positive duration, such as 8760h"));
  }
}
