package dev.keelson.orchestrator.object;

import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import java.util.Map;

/** The ConfigMap {@code kube-root-ca.crt} of each namespace, with the API's CA certificate. */
public final class RootCertificates {
  public static final String NAME = "kube-root-ca.crt";

  private static final String DESCRIPTION = "Contains a CA bundle that can be used to verify the kube-apiserver when"
      + " using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is"
      + " guaranteed across distributions of Kubernetes clusters.";

  private RootCertificates() {}

  /** Builds the ConfigMap of a namespace from the API servers' CA certificates. */
  public static ConfigMap configMap(String namespace, String caPem) {
    var map = ConfigMap.create();
    map.editMetadata().setNamespace(namespace).setName(NAME)
        .setAnnotations(Map.of("kubernetes.io/description", DESCRIPTION));
    return map.setData(Map.of("ca.crt", caPem));
  }
}
