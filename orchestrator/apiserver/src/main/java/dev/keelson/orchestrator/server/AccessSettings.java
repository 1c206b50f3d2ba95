package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.authn.ProxyHeaders;
import dev.keelson.orchestrator.session.ConsoleSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Settings of authentication and authorization, named after kube-apiserver's flags.
 *
 * @param issuer {@code --service-account-issuer}
 * @param tokenFile {@code --token-auth-file}
 * @param anonymous {@code --anonymous-auth}
 * @param modes {@code --authorization-mode}, in order
 * @param policyFile {@code --authorization-policy-file}
 * @param bootstrapTokens {@code --enable-bootstrap-token-auth}
 * @param proxyHeaders {@code --requestheader-*}
 */
public record AccessSettings(
    String issuer, Optional<Path> tokenFile, boolean anonymous, List<String> modes, Optional<Path> policyFile,
    boolean bootstrapTokens, ProxyHeaders proxyHeaders, SingleSignOn singleSignOn, ConsoleSettings console) {
  public AccessSettings {
    modes = List.copyOf(modes);
  }

  /** Creates settings without single sign-on, and with the default console. */
  public AccessSettings(String issuer, Optional<Path> tokenFile, boolean anonymous, List<String> modes,
      Optional<Path> policyFile, boolean bootstrapTokens, ProxyHeaders proxyHeaders) {
    this(issuer, tokenFile, anonymous, modes, policyFile, bootstrapTokens, proxyHeaders, SingleSignOn.NONE,
        ConsoleSettings.DEFAULT);
  }
}
