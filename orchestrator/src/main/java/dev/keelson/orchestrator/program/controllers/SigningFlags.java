package dev.keelson.orchestrator.program.controllers;

import dev.keelson.gotext.GoDuration;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.TokenKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of kube-controller-manager for keys. What is not given stays as it is without them. */
final class SigningFlags {
  @Option(names = "--cluster-signing-cert-file", paramLabel = "FILE",
      description = "The authority that signs certificate requests, of nodes for example: ca.crt of the API servers.")
  @Nullable Path signingCertificate;

  @Option(names = "--cluster-signing-key-file", paramLabel = "FILE", description = "Its key: ca.key.")
  @Nullable Path signingKey;

  @Option(names = "--cluster-signing-duration", paramLabel = "DURATION",
      description = "How long these certificates are valid at most (default: 8760h0m0s).")
  @Nullable String signedFor;

  @Option(names = "--service-account-private-key-file", paramLabel = "FILE",
      description = "Signs the tokens in Secrets of service accounts: sa.key of the API servers.")
  @Nullable Path tokenKey;

  @Option(names = "--root-ca-file", paramLabel = "FILE",
      description = "By which pods know the API servers (default: what the kubeconfig has).")
  @Nullable Path rootAuthority;

  /** @param usual what holds without these flags */
  ControllerKeys keys(ControllerKeys usual) throws IOException {
    return new ControllerKeys(
        rootAuthority == null ? usual.rootAuthorities() : Certificates.read(rootAuthority),
        tokenKey == null ? usual.tokens() : Optional.of(TokenKeys.read(tokenKey)),
        signer().or(usual::signer),
        signedFor == null ? usual.signedFor() : duration(signedFor));
  }

  private Optional<Identity> signer() throws IOException {
    var certificate = named(signingCertificate);
    var key = named(signingKey);
    if (certificate.isPresent() != key.isPresent()) {
      throw new IOException(
          "--cluster-signing-cert-file and --cluster-signing-key-file go together: give both or none");
    }
    return certificate.isPresent() && key.isPresent()
        ? Optional.of(Identity.read(certificate.get(), key.get())) : Optional.empty();
  }

  /** Where others sign, kubeadm gives both flags without a file. */
  private static Optional<Path> named(@Nullable Path file) {
    return Optional.ofNullable(file).filter(path -> !path.toString().isEmpty());
  }

  private static Duration duration(String text) throws IOException {
    return GoDuration.find(text).filter(Duration::isPositive).orElseThrow(() ->
        new IOException("--cluster-signing-duration=" + text + " is no duration above zero, such as 8760h"));
  }
}
