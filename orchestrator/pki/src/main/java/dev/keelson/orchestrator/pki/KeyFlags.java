package dev.keelson.orchestrator.pki;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Files with the operator's own keys and certificates, named after kube-apiserver's flags. Missing ones are generated.
 *
 * @param clientCaFile {@code --client-ca-file}
 * @param tlsCertFile {@code --tls-cert-file}
 * @param tlsPrivateKeyFile {@code --tls-private-key-file}; both or none
 * @param tokenKeyFiles {@code --service-account-key-file}, which may be repeated
 * @param tokenSigningKeyFile {@code --service-account-signing-key-file}
 * @param frontProxy the files for proxies that name users in headers
 */
public record KeyFlags(
    Optional<Path> clientCaFile,
    Optional<Path> tlsCertFile,
    Optional<Path> tlsPrivateKeyFile,
    List<Path> tokenKeyFiles,
    Optional<Path> tokenSigningKeyFile,
    FrontProxyFiles frontProxy) {
  public static final KeyFlags NONE =
      new KeyFlags(Optional.empty(), Optional.empty(), Optional.empty(), List.of(), Optional.empty());

  public KeyFlags(Optional<Path> clientCaFile, Optional<Path> tlsCertFile, Optional<Path> tlsPrivateKeyFile,
      List<Path> tokenKeyFiles, Optional<Path> tokenSigningKeyFile) {
    this(clientCaFile, tlsCertFile, tlsPrivateKeyFile, tokenKeyFiles, tokenSigningKeyFile, FrontProxyFiles.NONE);
  }

  public KeyFlags {
    tokenKeyFiles = List.copyOf(tokenKeyFiles);
    if (tlsCertFile.isPresent() != tlsPrivateKeyFile.isPresent()) {
      throw new IllegalArgumentException("--tls-cert-file and --tls-private-key-file must be specified together");
    }
    if (tokenSigningKeyFile.isPresent() == tokenKeyFiles.isEmpty()) {
      throw new IllegalArgumentException(
          "--service-account-key-file and --service-account-signing-key-file must be specified together");
    }
  }
}
