package dev.keelson.orchestrator.bootstrap;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.authn.ProxyHeaders;
import java.util.List;

/**
 * Maintains the ConfigMap {@code extension-apiserver-authentication}, which tells aggregated servers which certificates
 * to trust. Each API server adds the authority of its own front proxy, so they need not share keys.
 */
public final class AuthenticationFacts {
  private static final String NAMESPACE = "kube-system";
  private static final String NAME = "extension-apiserver-authentication";
  private static final String CLIENTS = "client-ca-file";
  private static final String PROXIES = "requestheader-client-ca-file";

  /** Servers that start at once write one after the other, and each of them once. */
  private static final int TRIES_MAX = 20;

  private final ClusterObjects objects;
  private final String clientAuthorities;
  private final String proxyAuthority;
  private final ProxyHeaders headers;

  /**
   * The data of one server.
   *
   * @param clientAuthorities the CA of users' certificates, in PEM
   * @param proxyAuthority the CA of the certificate that this server uses as a client, in PEM
   * @param headers in which such a client names users
   */
  public AuthenticationFacts(
      ClusterObjects objects, String clientAuthorities, String proxyAuthority, ProxyHeaders headers) {
    this.objects = objects;
    this.clientAuthorities = clientAuthorities;
    this.proxyAuthority = proxyAuthority;
    this.headers = headers;
  }

  /** Makes the ConfigMap, or adds what is missing in it. Several servers may do so at once. */
  public void ensure() {
    boolean done = false;
    for (int tried = 0; !done && tried < TRIES_MAX; tried++) {
      done = write();
    }
  }

  /** Says false when another server was faster. */
  private boolean write() {
    var there = objects.find("", "configmaps", NAMESPACE, NAME);
    if (there.isEmpty()) {
      var made = JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "ConfigMap");
      made.putObject("metadata").put("namespace", NAMESPACE).put("name", NAME);
      fill(made.putObject("data"), "");
      return objects.create("", "configmaps", made);
    }
    var data = there.get().withObjectProperty("data");
    var before = data.deepCopy();
    fill(data, data.path(PROXIES).asText(""));
    return data.equals(before) || objects.replace("", "configmaps", there.get());
  }

  private void fill(ObjectNode data, String known) {
    data.put(CLIENTS, clientAuthorities)
        .put("requestheader-allowed-names", list(headers.proxies()))
        .put(PROXIES, known.contains(proxyAuthority) ? known : known + proxyAuthority)
        .put("requestheader-extra-headers-prefix", list(headers.extraPrefixes()))
        .put("requestheader-group-headers", list(headers.groups()))
        .put("requestheader-username-headers", list(headers.users()));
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
