package dev.keelson.acceptance.agents;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The add-on {@code ingress} with the real Traefik, as a client outside the cluster sees it. */
abstract class IngressCases {
  private static final String ADDONS = "KEELSON_JAVA_HOME=" + System.getProperty("java.home")
      + " dist/target/keelson/bin/keelson addons ";

  private static final String GATEWAY_API = Stream
      .of("GatewayClass", "Gateway", "HTTPRoute", "GRPCRoute", "TLSRoute", "ReferenceGrant", "BackendTLSPolicy")
      .map(IngressCases::definition).collect(joining("---\n", " -f - <<'END'\n", "END"));

  private final ThreeNodes nodes;

  IngressCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  /** No package has the Gateway API's own CRDs. */
  private static String definition(String kind) {
    return """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata:
          name: %2$s.gateway.networking.k8s.io
          annotations: {api-approved.kubernetes.io: "unapproved, for a test"}
        spec:
          group: gateway.networking.k8s.io
          scope: %3$s
          names: {kind: %1$s, plural: %2$s}
          versions:
            - {name: v1, served: true, storage: true, subresources: {status: {}}, schema: %4$s}
            - {name: v1beta1, served: true, storage: false, subresources: {status: {}}, schema: %4$s}
        """.formatted(kind, kind.toLowerCase(Locale.ROOT).replaceFirst("s$", "se").replaceFirst("cy$", "cie") + "s",
        kind.equals("GatewayClass") ? "Cluster" : "Namespaced",
        "{openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}");
  }

  @Test
  void requests_are_routed_with_tls_and_the_clients_address(@TempDir Path keys) {
    assumeTrue(nodes.run("test -d dist/target/images/docker/registry/v2/repositories/library/traefik").exit() == 0,
        "there is no image of Traefik: ./dev images --addons needs micromamba");
    try {
      nodes.succeeds("kubectl create" + GATEWAY_API);
      nodes.succeeds("kubectl wait --for=condition=Established" + GATEWAY_API);
      createRoutes(keys);
      nodes.succeeds(ADDONS + "enable ingress");
      assertRouted(keys);
      nodes.succeeds(ADDONS + "disable ingress --wipe");
      assertEquals("", nodes.succeeds("kubectl get ingressclass,gatewayclass -o name"));
    } finally {
      nodes.run("kubectl delete namespace routes keelson-ingress --ignore-not-found");
      nodes.run("kubectl delete" + GATEWAY_API);
    }
  }

  private void createRoutes(Path keys) {
    nodes.succeeds("""
        set -e
        kubectl create namespace routes
        for host in {plain,nginx,gateway}.example; do
          openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=$host \
            -addext subjectAltName=DNS:$host -keyout %1$s/$host.key -out %1$s/$host.crt
          kubectl -n routes create secret tls $host --key %1$s/$host.key --cert %1$s/$host.crt
        done
        cat %1$s/*.crt >%1$s/all.pem""".formatted(keys));
    nodes.until("serviceaccount/default", "kubectl -n routes get serviceaccount -o name");
    nodes.succeeds("kubectl -n routes apply -f acceptance/src/test/resources/addons/routes.yaml");
  }

  private void assertRouted(Path keys) {
    var address = nodes.succeeds("kubectl -n keelson-ingress wait service/traefik --timeout=300s"
        + " --for=jsonpath='{.status.loadBalancer.ingress[0].ip}' -o jsonpath='{.status.loadBalancer.ingress[0].ip}'");
    var client = nodes.succeeds("ip -o route get " + address + " | grep -oP 'src \\K\\S+'").strip();
    var curl = "curl -sS -m 5 --noproxy '*' --cacert " + keys + "/all.pem --connect-to ::" + address + ": ";
    for (var url : new String[] {"http://plain.example/shop/a?b", "https://plain.example/shop",
        "http://gateway.example/", "https://gateway.example/a"}) {
      nodes.until(url + " from " + client, curl + "-H 'X-Real-Ip: 192.0.2.1' " + url);
    }
    nodes.until("404", curl + "-o /dev/null -w '%{http_code}' http://plain.example/shopping");
    nodes.until("https://nginx.example/new from " + client, curl + "--location http://nginx.example/old");
    nodes.until(String.join(" ", address, address, address), "kubectl -n routes get ingress,gateway"
        + " -o jsonpath=\"{.items[*].status['loadBalancer.ingress', 'addresses'][0]['ip', 'value']}\"");
  }
}
