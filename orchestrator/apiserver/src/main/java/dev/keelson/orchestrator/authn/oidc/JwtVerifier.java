package dev.keelson.orchestrator.authn.oidc;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JWSObject;
import dev.keelson.orchestrator.user.BadCredentials;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;

/** Verifies the tokens of one issuer (OpenID Connect Core, 3.1.3.7). */
record JwtVerifier(JwtIssuer issuer, IssuerKeys keys, InstantSource clock) {
  private static final ObjectMapper JSON = new ObjectMapper();
  /** The allowed clock skew for {@code nbf}, as in kube-apiserver. */
  private static final Duration LEEWAY = Duration.ofMinutes(1);

  /** A parsed token. Its claims mean nothing before {@link #verify}. */
  record Jwt(JWSObject signed, ObjectNode claims) {
    /** Returns empty for other formats, including unsigned tokens. */
    static Optional<Jwt> parse(String token) {
      try {
        var signed = JWSObject.parse(token);
        return JSON.readTree(signed.getPayload().toString()) instanceof ObjectNode claims
            ? Optional.of(new Jwt(signed, claims)) : Optional.empty();
      } catch (ParseException | JsonProcessingException | RuntimeException _) {
        return Optional.empty();
      }
    }

    String issuer() {
      return claims.path("iss").asText("");
    }

    Duration lifetimeAt(Instant now) {
      return Duration.ofSeconds(Math.max(0, claims.path("exp").longValue()) - now.getEpochSecond());
    }
  }

  /** Throws {@link BadCredentials}. The signature is last, because it may cause a request to the issuer. */
  void verify(Jwt token) {
    if (!issuer.algorithms().contains(token.signed.getHeader().getAlgorithm().getName())) {
      throw new BadCredentials("the token's signing algorithm is not one of " + issuer.algorithms());
    }
    var audience = token.claims.path("aud");
    if ((audience.isArray() ? audience.valueStream() : Stream.of(audience))
        .noneMatch(each -> each.isTextual() && issuer.audiences().contains(each.textValue()))) {
      throw new BadCredentials("the token's audience is not one of " + issuer.audiences());
    }
    if (!token.lifetimeAt(clock.instant()).isPositive()) {
      throw new BadCredentials("the token has expired, or has no exp claim");
    }
    var start = token.claims.path("nbf");
    if (token.claims.hasNonNull("nbf") && !start.isNumber()) {
      throw new BadCredentials("the token's nbf claim is not a number");
    }
    if (start.asDouble() > clock.instant().plus(LEEWAY).getEpochSecond()) {
      throw new BadCredentials("the token is not valid yet");
    }
    keys.verify(token.signed);
  }
}
