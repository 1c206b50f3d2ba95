package dev.keelson.orchestrator.authn;

import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.ClientCertificates;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.HttpCall;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the user of a request: by front proxy, certificate or token, otherwise anonymous. Thread-safe. */
public final class Authentication {
  private static final Logger LOG = LoggerFactory.getLogger(Authentication.class);

  private final FrontProxyUsers proxied;
  private final ClientCertificates certificates;
  private final TokenChain tokens;
  private final List<String> apiAudiences;
  private final Predicate<String> anonymousPaths;

  /**
   * Combines the authenticators.
   *
   * @param apiAudiences accepted audiences of tokens ({@code --api-audiences}; by default the issuers)
   * @param anonymousPaths matches the paths that need no credentials
   */
  public Authentication(FrontProxyUsers proxied, ClientCertificates certificates, TokenChain tokens,
      List<String> apiAudiences, Predicate<String> anonymousPaths) {
    this.proxied = proxied;
    this.certificates = certificates;
    this.tokens = tokens;
    this.apiAudiences = List.copyOf(apiAudiences);
    this.anonymousPaths = anonymousPaths;
  }

  /**
   * Returns the user who sent the request. An untrusted certificate does not matter if the token is valid; but a
   * request with invalid credentials is not anonymous.
   *
   * @throws Refusal 401
   */
  public User authenticate(HttpCall call) {
    var byProxy = proxied.authenticate(call);
    if (byProxy.isPresent()) {
      return byProxy.get().withGroup(Names.AUTHENTICATED);
    }
    boolean badCertificate = false;
    try {
      var byCertificate = certificates.authenticate(call.clientCertificates());
      if (byCertificate.isPresent()) {
        return byCertificate.get().withGroup(Names.AUTHENTICATED);
      }
    } catch (BadCredentials bad) {
      badCertificate = true;
      LOG.debug("Rejected the client certificate from {}: {}", call.remoteAddress(), bad.why());
    }
    var byToken = byToken(call);
    if (byToken.isPresent()) {
      return byToken.get();
    }
    if (badCertificate || !anonymousPaths.test(call.path())) {
      throw Refusals.unauthorized();
    }
    return User.ANONYMOUS;
  }

  /**
   * Verifies a stored credential by the same rules as for a request, and returns its user.
   *
   * @return empty if the credential is unknown, or if its user is anonymous
   * @throws BadCredentials if its token is not valid
   */
  public Optional<User> verify(Credential credential) {
    return byCertificate(credential)
        .or(() -> tokens.authenticate(credential.token(), apiAudiences).map(TokenAuthenticator.TokenUser::user))
        .filter(User::isAuthenticated);
  }

  private Optional<User> byCertificate(Credential credential) {
    try {
      return certificates.authenticate(credential.chain()).map(user -> user.withGroup(Names.AUTHENTICATED));
    } catch (BadCredentials untrusted) {
      return Optional.empty();
    }
  }

  private Optional<User> byToken(HttpCall call) {
    try {
      var token = BearerToken.of(call).filter(text -> !text.isEmpty());
      if (token.isEmpty()) {
        return Optional.empty();
      }
      var found = tokens.authenticate(token.get(), apiAudiences);
      if (found.isPresent()) {
        return Optional.of(found.get().user());
      }
      LOG.debug("Rejected an unknown token from {}", call.remoteAddress());
    } catch (BadCredentials bad) {
      LOG.debug("Rejected the token from {}: {}", call.remoteAddress(), bad.why());
    }
    throw Refusals.unauthorized();
  }
}
