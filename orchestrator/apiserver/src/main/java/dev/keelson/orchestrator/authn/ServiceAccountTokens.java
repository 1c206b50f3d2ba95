package dev.keelson.orchestrator.authn;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.Names.ServiceAccount;
import dev.keelson.orchestrator.user.User;
import java.security.PublicKey;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Authenticates the tokens of the TokenRequest API. They are valid for certain audiences and a limited time, and only
 * while their account and their bound object exist (KEP-1205).
 */
public final class ServiceAccountTokens implements TokenAuthenticator {
  private static final String POD_NAME = "authentication.kubernetes.io/pod-name";
  private static final String POD_UID = "authentication.kubernetes.io/pod-uid";
  public static final String NODE_NAME = "authentication.kubernetes.io/node-name";
  static final String NODE_UID = "authentication.kubernetes.io/node-uid";

  private final SignedTokens signed;
  private final BoundObjectCheck boundObjects;
  private final LockOuts lockOuts;
  private final InstantSource clock;

  /** @param issuers the values of {@code --service-account-issuer}; tokens of any of them are accepted */
  public ServiceAccountTokens(
      List<PublicKey> keys, List<String> issuers, ObjectLookup objects, LockOuts lockOuts, InstantSource clock) {
    this.lockOuts = lockOuts;
    this.signed = new SignedTokens(keys, issuers);
    this.boundObjects = new BoundObjectCheck(objects, clock);
    this.clock = clock;
  }

  @Override
  public Optional<TokenUser> authenticate(String token, List<String> audiences) {
    return signed.claims(token).map(claims -> user(claims, audiences));
  }

  private TokenUser user(JWTClaimsSet claims, List<String> audiences) {
    checkTime(claims, clock.instant());
    var common = Audiences.commonOrRefuse(audiences, claims.getAudience());
    var kubernetesClaims = Claims.of(claims.getClaim(Claims.KUBERNETES));
    var account = kubernetesClaims.named("serviceaccount")
        .orElseThrow(() -> new BadCredentials("no service account in the token"));
    var namespace = kubernetesClaims.text("namespace");
    boundObjects.check(new BoundObjectCheck.BoundObject(
        "serviceaccounts", "service account", namespace, account.name(), account.uid()));
    var extra = new LinkedHashMap<String, List<String>>();
    if (claims.getJWTID() != null) {
      extra.put(Names.CREDENTIAL_ID, List.of("JTI=" + claims.getJWTID()));
    }
    kubernetesClaims.named("secret").ifPresent(secret ->
        boundObjects.check(new BoundObjectCheck.BoundObject("secrets", "secret", namespace, secret.name(),
            secret.uid())));
    kubernetesClaims.named("pod").ifPresent(pod -> {
      boundObjects.check(new BoundObjectCheck.BoundObject("pods", "pod", namespace, pod.name(), pod.uid()));
      extra.put(POD_NAME, List.of(pod.name()));
      extra.put(POD_UID, List.of(pod.uid()));
    });
    kubernetesClaims.named("node").ifPresent(node -> {
      // for tokens of pods the node is only informative: pods are deleted with their node
      if (kubernetesClaims.named("pod").isEmpty()) {
        boundObjects.check(new BoundObjectCheck.BoundObject("nodes", "node", "", node.name(), node.uid()));
      }
      var issued = claims.getIssueTime();
      if (lockOuts.refusesToken(node.uid(), issued == null ? Instant.EPOCH : issued.toInstant())) {
        throw new BadCredentials("node " + node.name() + " was removed");
      }
      extra.put(NODE_NAME, List.of(node.name()));
      extra.put(NODE_UID, List.of(node.uid()));
    });
    return new TokenUser(userOf(new ServiceAccount(namespace, account.name()), account.uid(), extra), common);
  }

  static User userOf(ServiceAccount account, String uid, Map<String, List<String>> extra) {
    return new User(account.user(), uid, account.groups(), extra);
  }

  private static void checkTime(JWTClaimsSet claims, Instant now) {
    var end = claims.getExpirationTime();
    if (end == null || !now.isBefore(end.toInstant())) {
      throw new BadCredentials("service account token has expired");
    }
    var begin = claims.getNotBeforeTime();
    if (begin != null && now.isBefore(begin.toInstant())) {
      throw new BadCredentials("service account token is not valid yet");
    }
  }
}
