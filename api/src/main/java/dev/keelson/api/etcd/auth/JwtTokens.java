package dev.keelson.api.etcd.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.keelson.base.time.WallTime;
import dev.keelson.store.auth.AuthState;
import dev.keelson.store.auth.User;
import io.grpc.Status;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;

/**
 * JSON Web Tokens, which other programs can create and read too ({@code --auth-token=jwt,...}). They contain the user's
 * name and the auth revision. As in etcd, any change of users or roles invalidates them.
 */
final class JwtTokens implements Tokens {
  private static final String USER = "username";
  private static final String REVISION = "revision";

  private final JwtKeys keys;
  private final JWSAlgorithm algorithm;
  private final Duration lifetime;
  private final WallTime time;

  JwtTokens(JwtKeys keys, JWSAlgorithm algorithm, Duration lifetime, WallTime time) {
    this.keys = keys;
    this.algorithm = algorithm;
    this.lifetime = lifetime;
    this.time = time;
  }

  @Override
  public String issue(AuthState state, User user) {
    var signer = keys.signer().orElseThrow(() -> Status.UNKNOWN
        .withDescription("auth: token signing attempted with verify-only key").asRuntimeException());
    var token = new SignedJWT(new JWSHeader(algorithm), new JWTClaimsSet.Builder()
        .claim(USER, user.name())
        .claim(REVISION, state.revision())
        .expirationTime(Date.from(now().plus(lifetime)))
        .build());
    try {
      token.sign(signer);
      return token.serialize();
    } catch (JOSEException broken) {
      throw new IllegalStateException("failed to sign a token: " + broken.getMessage(), broken);
    }
  }

  @Override
  public Verification verify(AuthState state, String token) {
    try {
      var read = SignedJWT.parse(token);
      var claims = read.getJWTClaimsSet();
      Date end = claims.getExpirationTime();
      String user = claims.getStringClaim(USER);
      Long revision = claims.getLongClaim(REVISION);
      boolean good = read.getHeader().getAlgorithm().equals(algorithm) && read.verify(keys.verifier())
          && end != null && end.toInstant().isAfter(now());
      if (!good || user == null || revision == null) {
        return new Verification.Invalid();
      }
      if (revision > state.revision()) {
        return new Verification.FromTheFuture();
      }
      return revision < state.revision() ? new Verification.Outdated() : new Verification.Known(user);
    } catch (ParseException | JOSEException _) {
      return new Verification.Invalid();
    }
  }

  private Instant now() {
    return Instant.ofEpochSecond(0, time.unixNanos());
  }
}
