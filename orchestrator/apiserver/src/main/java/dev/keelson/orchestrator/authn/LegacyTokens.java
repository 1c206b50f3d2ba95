package dev.keelson.orchestrator.authn;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.Names.ServiceAccount;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Authenticates legacy service account tokens, which are valid as long as their Secret exists. */
public final class LegacyTokens implements TokenAuthenticator {
  static final String ISSUER = "kubernetes/serviceaccount";
  static final String NAMESPACE = "kubernetes.io/serviceaccount/namespace";
  static final String SECRET_NAME = "kubernetes.io/serviceaccount/secret.name";
  static final String ACCOUNT_NAME = "kubernetes.io/serviceaccount/service-account.name";
  static final String ACCOUNT_UID = "kubernetes.io/serviceaccount/service-account.uid";

  /** kube-controller-manager sets this label on generated tokens that were not used for a year. */
  private static final String INVALID_SINCE = "kubernetes.io/legacy-token-invalid-since";

  private final SignedTokens signed;
  private final ObjectLookup objects;
  private final BoundObjectCheck boundObjects;
  private final List<String> apiAudiences;
  private final Consumer<Secret> onUse;

  /**
   * @param onUse receives the Secret of each genuine token, and must not change it
   */
  public LegacyTokens(List<PublicKey> keys, List<String> apiAudiences, ObjectLookup objects, InstantSource clock,
      Consumer<Secret> onUse) {
    this.onUse = onUse;
    this.signed = new SignedTokens(keys, List.of(ISSUER));
    this.objects = objects;
    this.boundObjects = new BoundObjectCheck(objects, clock);
    this.apiAudiences = List.copyOf(apiAudiences);
  }

  @Override
  public Optional<TokenUser> authenticate(String token, List<String> audiences) {
    return signed.claims(token).map(claims -> user(token, claims, audiences));
  }

  private TokenUser user(String token, JWTClaimsSet claims, List<String> audiences) {
    var common = Audiences.commonOrRefuse(audiences, apiAudiences);
    var account = new ServiceAccount(text(claims, NAMESPACE), text(claims, ACCOUNT_NAME));
    var uid = text(claims, ACCOUNT_UID);
    var secret = checkSecret(account.namespace(), text(claims, SECRET_NAME), token);
    boundObjects.check(new BoundObjectCheck.BoundObject(
        "serviceaccounts", "ServiceAccount", account.namespace(), account.name(), uid));
    onUse.accept(secret);
    if (!secret.label(INVALID_SINCE).isEmpty()) {
      throw new BadCredentials("service account token has been marked invalid; remove the label " + INVALID_SINCE
          + " from its Secret to use it again");
    }
    return new TokenUser(ServiceAccountTokens.userOf(account, uid, Map.of()), common);
  }

  private Secret checkSecret(String namespace, String name, String token) {
    var secret = objects.find("secrets", namespace, name).map(Secret::of).filter(found -> !found.isDeleting());
    if (secret.isEmpty()) {
      throw new BadCredentials("service account token has been invalidated");
    }
    if (!MessageDigest.isEqual(SecretData.of(secret.get(), "token"), token.getBytes(StandardCharsets.UTF_8))) {
      throw new BadCredentials("service account token doesn't match server's signature");
    }
    return secret.get();
  }

  private static String text(JWTClaimsSet claims, String name) {
    return claims.getClaim(name) instanceof String text ? text : "";
  }
}
