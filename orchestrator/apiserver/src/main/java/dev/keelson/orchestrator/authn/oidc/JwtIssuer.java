package dev.keelson.orchestrator.authn.oidc;

import java.util.List;

/**
 * The configuration of one issuer.
 *
 * @param audiences a token must have one of them
 * @param algorithms the accepted subset of {@link #ALGORITHMS}
 */
public record JwtIssuer(IssuerAddress address, List<String> audiences, List<String> algorithms, ClaimMapping mapping) {
  /** The asymmetric algorithms that kube-apiserver supports. */
  public static final List<String> ALGORITHMS =
      List.of("RS256", "RS384", "RS512", "ES256", "ES384", "ES512", "PS256", "PS384", "PS512");
}
