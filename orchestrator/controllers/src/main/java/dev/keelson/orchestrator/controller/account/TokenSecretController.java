package dev.keelson.orchestrator.controller.account;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.account.TokenSecretPlan.Step;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Adds tokens to secrets of type {@code kubernetes.io/service-account-token}, and deletes the secrets of deleted
 * accounts. Runs on ControlLoop workers.
 */
public final class TokenSecretController implements Controller {
  /** Signs a token that lives as long as its secret. */
  public interface TokenSigner {
    String sign(String namespace, String account, String accountUid, String secret);
  }

  private final ApiClient client;
  private final Lister<Secret> secrets;
  private final Lister<ServiceAccount> accounts;
  private final Supplier<String> caBundle;
  private final TokenSigner signer;

  /** @param caBundle the CA certificates of the API servers, in PEM */
  public TokenSecretController(ControllerContext context, Supplier<String> caBundle, TokenSigner signer) {
    this.client = context.client();
    this.secrets = context.informers().of(Secret.TYPE);
    this.accounts = context.informers().of(ServiceAccount.TYPE);
    this.caBundle = caBundle;
    this.signer = signer;
  }

  @Override
  public String name() {
    return "serviceaccount-token";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Secret.TYPE,
        secret -> TokenSecretPlan.isToken(secret) ? Stream.of(ObjectKey.of(secret)) : Stream.empty());
    sources.on(ServiceAccount.TYPE, account -> secrets.inNamespace(account.namespace()).stream()
        .filter(secret -> TokenSecretPlan.isToken(secret)
            && TokenSecretPlan.accountName(secret).equals(account.name()))
        .map(ObjectKey::of));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    secrets.get(key).filter(secret -> TokenSecretPlan.isToken(secret) && !secret.isDeleting()).ifPresent(secret -> {
          switch (step(secret)) {
            case Step.Nothing _ -> { }
            case Step.Write(var desired) -> client.update(Secret.TYPE, desired);
            case Step.Delete _ -> client.delete(Secret.TYPE, key, Deletion.background().ifUid(secret.uid()));
          }
        });
    return Outcome.SETTLED;
  }

  private Step step(Secret secret) {
    var key = new ObjectKey(secret.namespace(), TokenSecretPlan.accountName(secret));
    // Only the server can confirm that an account is gone: the informer may have received the secret first.
    var account = accounts.get(key).or(() -> client.find(ServiceAccount.TYPE, key));
    return TokenSecretPlan.step(secret, account, caBundle.get(), () -> signer.sign(key.namespace(), key.name(),
        account.map(ServiceAccount::uid).orElse(""), secret.name()));
  }
}
