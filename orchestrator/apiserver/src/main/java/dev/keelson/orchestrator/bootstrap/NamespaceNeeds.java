package dev.keelson.orchestrator.bootstrap;

import dev.keelson.orchestrator.object.RootCertificates;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;

/**
 * Creates what pods need in every namespace: the service account {@code default}, and the CA certificate of the API.
 * Pods are rejected without the account, so a server without controllers creates both; controllers restore them if they
 * are deleted.
 */
public final class NamespaceNeeds {
  private final ClusterObjects objects;
  private final String authority;

  /**
   * For one cluster.
   *
   * @param authority the certificates that sign those of the servers, in PEM
   */
  public NamespaceNeeds(ClusterObjects objects, String authority) {
    this.objects = objects;
    this.authority = authority;
  }

  /** Makes what is missing in a namespace that exists. */
  public void ensureDefaultAccount(String namespace) {
    var account = ServiceAccount.create();
    account.editMetadata().setNamespace(namespace).setName("default");
    ensure(ServiceAccount.TYPE, account);
    ensure(ConfigMap.TYPE, RootCertificates.configMap(namespace, authority));
  }

  private <T extends ApiObject> void ensure(ObjectType<T> type, T object) {
    if (objects.find(type, object.namespace(), object.name()).isEmpty()) {
      // That another server made it meanwhile is as good.
      objects.create(type, object);
    }
  }
}
