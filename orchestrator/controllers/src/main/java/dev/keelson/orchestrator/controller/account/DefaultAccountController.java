package dev.keelson.orchestrator.controller.account;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import java.util.stream.Stream;

/** Creates the service account {@code default} in every namespace. Keys are namespaces. Runs on ControlLoop workers. */
public final class DefaultAccountController implements Controller {
  private static final String DEFAULT = "default";

  private final ApiClient client;
  private final Lister<Namespace> namespaces;
  private final Lister<ServiceAccount> accounts;

  public DefaultAccountController(ControllerContext context) {
    this.client = context.client();
    this.namespaces = context.informers().of(Namespace.TYPE);
    this.accounts = context.informers().of(ServiceAccount.TYPE);
  }

  @Override
  public String name() {
    return "serviceaccount";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(Namespace.TYPE);
    sources.on(ServiceAccount.TYPE, account -> account.name().equals(DEFAULT)
        ? Stream.of(ObjectKey.of(account.namespace())) : Stream.empty());
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    boolean isActive = namespaces.get(key).filter(namespace -> !namespace.isDeleting()).isPresent();
    if (isActive && accounts.get(new ObjectKey(key.name(), DEFAULT)).isEmpty()) {
      var account = ServiceAccount.empty();
      account.editMetadata().setName(DEFAULT).setNamespace(key.name());
      create(key.name(), account);
    }
    return Outcome.SETTLED;
  }

  private void create(String namespace, ServiceAccount account) {
    try {
      client.create(ServiceAccount.TYPE, namespace, account);
    } catch (Refusal refusal) {
      // It exists, or its namespace is being deleted, and the informers do not know that yet.
      if (refusal.reason() != Reason.ALREADY_EXISTS && !refusal.isNamespaceTerminating()) {
        throw refusal;
      }
    }
  }
}
