package dev.keelson.orchestrator.authn;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.VerifiedCache;
import java.nio.charset.StandardCharsets;
import java.security.PublicKey;
import java.text.ParseException;
import java.util.List;
import java.util.Optional;

/**
 * Verifies the signatures of tokens. Valid signatures are cached, because they never become invalid; all other
 * properties of a token must be checked each time.
 */
final class SignedTokens {
  private record Key(SigningKey of, JWSVerifier verifier) {}

  private final List<Key> keys;
  private final List<String> issuers;
  private final VerifiedCache<JWTClaimsSet> verified = new VerifiedCache<>(VerifiedCache.ENTRIES_MAX);

  SignedTokens(List<PublicKey> keys, List<String> issuers) {
    this.keys = keys.stream().map(SigningKey::of).map(key -> new Key(key, key.verifier())).toList();
    this.issuers = List.copyOf(issuers);
  }

  /**
   * Verifies a token's signature and returns its claims.
   *
   * @return empty if it is not a JWT, or has another issuer
   * @throws BadCredentials if it names one of our issuers, but its signature is invalid
   */
  Optional<JWTClaimsSet> claims(String token) {
    if (token.chars().filter(next -> next == '.').count() != 2) {
      return Optional.empty();
    }
    var key = VerifiedCache.key(token.getBytes(StandardCharsets.UTF_8));
    var known = verified.find(key);
    if (known.isPresent()) {
      return known;
    }
    try {
      var parsed = SignedJWT.parse(token);
      var claims = parsed.getJWTClaimsSet();
      if (!issuers.contains(String.valueOf(claims.getIssuer()))) {
        return Optional.empty();
      }
      if (!isSigned(parsed)) {
        throw new BadCredentials("invalid signature");
      }
      verified.put(key, claims);
      return Optional.of(claims);
    } catch (ParseException _) {
      return Optional.empty();
    }
  }

  private boolean isSigned(SignedJWT token) {
    var id = token.getHeader().getKeyID();
    return keys.stream()
        .filter(key -> id == null || !hasKeyId(id) || key.of.id().equals(id))
        .anyMatch(key -> isSigned(token, key));
  }

  private boolean hasKeyId(String id) {
    return keys.stream().anyMatch(key -> key.of.id().equals(id));
  }

  /** Requires the key's algorithm, because one that the token chooses could be weaker (RFC 8725, section 3.1). */
  private static boolean isSigned(SignedJWT token, Key key) {
    try {
      return token.getHeader().getAlgorithm().equals(key.of.algorithm()) && token.verify(key.verifier);
    } catch (JOSEException _) {
      return false;
    }
  }
}
