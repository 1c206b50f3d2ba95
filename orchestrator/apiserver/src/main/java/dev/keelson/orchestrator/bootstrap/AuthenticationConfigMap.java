package dev.keelson.orchestrator.bootstrap;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.authn.ProxyHeaders;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import java.util.List;
import java.util.Map;

/**
 * Maintains the ConfigMap {@code extension-apiserver-authentication}, which tells aggregated servers which certificates
 * to trust. Each API server adds the CA of its own front proxy, so they need not share keys.
 */
public final class AuthenticationConfigMap {
  private static final String NAMESPACE = "kube-system";
  private static final String NAME = "extension-apiserver-authentication";
  private static final String CLIENTS = "client-ca-file";
  private static final String PROXIES = "requestheader-client-ca-file";

  /** A conflict means that another starting server has written, and each of them writes only once. */
  private static final int TRIES_MAX = 20;

  private final ClusterObjects objects;
  private final String clientCas;
  private final String proxyCa;
  private final ProxyHeaders headers;

  /**
   * @param clientCas the CA of users' certificates, in PEM
   * @param proxyCa the CA of the certificate that this server uses as a client, in PEM
   * @param headers the headers in which a front proxy names the user
   */
  public AuthenticationConfigMap(
      ClusterObjects objects, String clientCas, String proxyCa, ProxyHeaders headers) {
    this.objects = objects;
    this.clientCas = clientCas;
    this.proxyCa = proxyCa;
    this.headers = headers;
  }

  /** Creates the ConfigMap, or adds what is missing in it. Several servers may do so at once. */
  public void ensure() {
    boolean done = false;
    for (int tried = 0; !done && tried < TRIES_MAX; tried++) {
      done = write();
    }
  }

  /** Returns false after a conflict with another server. */
  private boolean write() {
    var stored = objects.find(ConfigMap.TYPE, NAMESPACE, NAME);
    if (stored.isEmpty()) {
      var created = ConfigMap.create();
      created.editMetadata().setNamespace(NAMESPACE).setName(NAME);
      fill(created.editData(), "");
      return objects.create(ConfigMap.TYPE, created);
    }
    var data = stored.get().editData();
    var before = Map.copyOf(data);
    fill(data, data.getOrZero(PROXIES));
    return data.equals(before) || objects.replace(ConfigMap.TYPE, stored.get());
  }

  private void fill(Map<String, String> data, String known) {
    data.put(CLIENTS, clientCas);
    data.put("requestheader-allowed-names", list(headers.proxies()));
    data.put(PROXIES, known.contains(proxyCa) ? known : known + proxyCa);
    data.put("requestheader-extra-headers-prefix", list(headers.extraPrefixes()));
    data.put("requestheader-group-headers", list(headers.groups()));
    data.put("requestheader-username-headers", list(headers.users()));
    if (!headers.uids().isEmpty()) {
      data.put("requestheader-uid-headers", list(headers.uids()));
    }
  }

  private static String list(List<String> names) {
    var list = JsonNodeFactory.instance.arrayNode();
    names.forEach(list::add);
    return list.toString();
  }
}
