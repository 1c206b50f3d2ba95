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
public final class NamespaceDefaults {
  private final ClusterObjects objects;
  private final String caBundle;

  /** @param caBundle the CA certificates of the API servers, in PEM */
  public NamespaceDefaults(ClusterObjects objects, String caBundle) {
    this.objects = objects;
    this.caBundle = caBundle;
  }

  /** Creates the service account and the CA ConfigMap in an existing namespace, if they are missing. */
  public void ensureDefaultAccount(String namespace) {
    var account = ServiceAccount.create();
    account.editMetadata().setNamespace(namespace).setName("default");
    ensure(ServiceAccount.TYPE, account);
    ensure(ConfigMap.TYPE, RootCertificates.configMap(namespace, caBundle));
  }

  private <T extends ApiObject> void ensure(ObjectType<T> type, T object) {
    if (objects.find(type, object.namespace(), object.name()).isEmpty()) {
      // It does no harm if another server has created it meanwhile.
      objects.create(type, object);
    }
  }
}
