package dev.keelson.orchestrator.authn;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.SignedJWT;
import dev.keelson.orchestrator.pki.TokenKeys;
import dev.keelson.orchestrator.user.Names.ServiceAccount;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPrivateKey;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Issues tokens for service accounts. Thread-safe; an RSA signature takes about 1 ms. */
public final class TokenIssuer {
  /** A Pod, Secret or Node to which a token is bound, in addition to its account. */
  public record BoundObjectRef(String kind, String name, String uid) {}

  /**
   * A requested token.
   *
   * @param lifetime at least {@link Limits#TOKEN_LIFETIME_MIN}
   * @param bounds a pod and its node, a secret, a node, or nothing
   */
  public record TokenSpec(
      ServiceAccount account, String accountUid, List<String> audiences, Duration lifetime,
      List<BoundObjectRef> bounds) {
    public TokenSpec {
      audiences = List.copyOf(audiences);
      bounds = List.copyOf(bounds);
    }
  }

  /** An issued token, and the time by which the client should renew it. */
  public record Issued(String token, Instant expiration) {}

  private final String issuer;
  private final List<String> apiAudiences;
  private final Supplier<TokenKeys> keys;
  private final InstantSource clock;
  private final Supplier<String> ids;

  /** Creates an issuer with a fixed key. {@code ids} generates the UUIDs for the claim {@code jti}. */
  public TokenIssuer(
      String issuer, List<String> apiAudiences, PrivateKey signing, PublicKey verifying, InstantSource clock,
      Supplier<String> ids) {
    this(issuer, apiAudiences, () -> new TokenKeys(signing, List.of(verifying)), clock, ids);
  }

  /** Creates an issuer whose key may be rotated. */
  public TokenIssuer(
      String issuer, List<String> apiAudiences, Supplier<TokenKeys> keys, InstantSource clock, Supplier<String> ids) {
    this.issuer = issuer;
    this.apiAudiences = List.copyOf(apiAudiences);
    this.keys = keys;
    var _ = SigningKey.of(keys.get().verifying().getFirst()); // fail at startup on an unusable key
    var _ = signer(keys.get().signing());
    this.clock = clock;
    this.ids = ids;
  }

  /** Whether the text is a token with a signature of this key. */
  public static boolean isSignedBy(String token, PublicKey key) {
    try {
      return SignedJWT.parse(token).verify(SigningKey.of(key).verifier());
    } catch (ParseException | JOSEException _) {
      return false;
    }
  }

  private static JWSSigner signer(PrivateKey key) {
    try {
      return key instanceof ECPrivateKey ec ? new ECDSASigner(ec) : new RSASSASigner(key);
    } catch (JOSEException unusable) {
      throw new IllegalArgumentException("key cannot be used to sign tokens: " + unusable.getMessage(), unusable);
    }
  }

  /** Returns the requested audiences, or the API server's if none are requested. */
  public List<String> audiences(List<String> requested) {
    return requested.isEmpty() ? apiAudiences : requested;
  }

  /** Issues a token that expires. Without audiences it is for the API server. */
  public Issued issue(TokenSpec order) {
    var now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    var audiences = audiences(order.audiences());
    var expiration = now.plus(order.lifetime());
    boolean extended = order.lifetime().equals(Limits.PROJECTED_LIFETIME) && apiAudiences.containsAll(audiences)
        && order.bounds().stream().anyMatch(bound -> bound.kind().equals("Pod"));
    var kubernetesClaims = new TreeMap<String, Object>();
    kubernetesClaims.put("namespace", order.account().namespace());
    for (var bound : order.bounds()) {
      kubernetesClaims.put(bound.kind().toLowerCase(Locale.ROOT), reference(bound.name(), bound.uid()));
    }
    kubernetesClaims.put("serviceaccount", reference(order.account().name(), order.accountUid()));
    if (extended) {
      kubernetesClaims.put("warnafter", expiration.getEpochSecond());
    }
    return new Issued(sign(Map.of(
        "aud", audiences,
        "exp", (extended ? now.plus(Limits.EXTENDED_LIFETIME) : expiration).getEpochSecond(),
        "iat", now.getEpochSecond(),
        "iss", issuer,
        "jti", ids.get(),
        Claims.KUBERNETES, kubernetesClaims,
        "nbf", now.getEpochSecond(),
        "sub", order.account().user())), expiration);
  }

  /** Issues the token of a Secret, which never expires. */
  public String issueForSecret(ServiceAccount account, String accountUid, String secretName) {
    return sign(Map.of(
        "iss", LegacyTokens.ISSUER,
        LegacyTokens.NAMESPACE, account.namespace(),
        LegacyTokens.SECRET_NAME, secretName,
        LegacyTokens.ACCOUNT_NAME, account.name(),
        LegacyTokens.ACCOUNT_UID, accountUid,
        "sub", account.user()));
  }

  private static Map<String, String> reference(String name, String uid) {
    return new TreeMap<>(Map.of("name", name, "uid", uid));
  }

  private String sign(Map<String, Object> claims) {
    var now = keys.get();
    var key = SigningKey.of(now.verifying().getFirst());
    var signed = encode(Map.of("alg", key.algorithm().getName(), "kid", key.id())) + "." + encode(claims);
    try {
      return signed + "." + signer(now.signing()).sign(new JWSHeader(key.algorithm()), signed.getBytes(US_ASCII));
    } catch (JOSEException broken) {
      throw new IllegalStateException("failed to sign a token: " + broken.getMessage(), broken);
    }
  }

  /** Sorts the names, like Kubernetes. Nimbus would write a single audience as a string, which Vault refuses. */
  private static Base64URL encode(Map<String, Object> members) {
    return Base64URL.encode(JSONObjectUtils.toJSONString(new TreeMap<>(members)));
  }
}
