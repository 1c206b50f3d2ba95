package dev.keelson.orchestrator.pki;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The operator's files for front proxies, named after kube-apiserver's flags.
 *
 * @param callerAuthorities {@code --requestheader-client-ca-file}
 * @param certificate {@code --proxy-client-cert-file}
 * @param key {@code --proxy-client-key-file}; both or none
 */
public record FrontProxyFiles(Optional<Path> callerAuthorities, Optional<Path> certificate, Optional<Path> key) {
  public static final FrontProxyFiles NONE = new FrontProxyFiles(Optional.empty(), Optional.empty(), Optional.empty());

  public FrontProxyFiles {
    if (certificate.isPresent() != key.isPresent()) {
      throw new IllegalArgumentException(
          "--proxy-client-cert-file and --proxy-client-key-file must be specified together");
    }
  }
}
