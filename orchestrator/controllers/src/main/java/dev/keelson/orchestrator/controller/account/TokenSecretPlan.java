package dev.keelson.orchestrator.controller.account;

import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;

/** Decides what to do with a token secret. */
final class TokenSecretPlan {
  static final String TYPE = "kubernetes.io/service-account-token";
  static final String ACCOUNT_NAME = "kubernetes.io/service-account.name";
  static final String ACCOUNT_UID = "kubernetes.io/service-account.uid";

  sealed interface Step {
    record Nothing() implements Step {}

    /** The service account was deleted, or recreated with another UID. */
    record Delete() implements Step {}

    record Write(Secret secret) implements Step {}
  }

  private TokenSecretPlan() {}

  static boolean isToken(Secret secret) {
    return secret.type().equals(TYPE) && !accountName(secret).isEmpty();
  }

  static String accountName(Secret secret) {
    return secret.annotation(ACCOUNT_NAME);
  }

  /**
   * Compares a secret with its service account.
   *
   * @param account the account; empty if it was deleted
   * @param caBundle the CA certificates of the API servers, in PEM
   * @param token creates a token
   */
  static Step step(Secret secret, Optional<ServiceAccount> account, String caBundle, Supplier<String> token) {
    var uid = secret.annotation(ACCOUNT_UID);
    if (account.isEmpty() || !(uid.isEmpty() || uid.equals(account.get().uid()))) {
      return new Step.Delete();
    }
    var desired = secret.copy();
    desired.editMetadata().editAnnotations().put(ACCOUNT_UID, account.get().uid());
    var data = desired.editData();
    data.put("ca.crt", caBundle.getBytes(StandardCharsets.UTF_8));
    if (data.getOrZero("namespace").length == 0) {
      data.put("namespace", secret.namespace().getBytes(StandardCharsets.UTF_8));
    }
    if (data.getOrZero("token").length == 0) {
      data.put("token", token.get().getBytes(StandardCharsets.UTF_8));
    }
    return desired.equals(secret) ? new Step.Nothing() : new Step.Write(desired);
  }
}
